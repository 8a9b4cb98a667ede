/** Parses and checks changed versions of a document, without the workspace and without the background checks. */
import { type AstNode, type LangiumCoreServices, type LangiumDocument, TextDocument } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import * as ast from '../generated/ast.ts';
import { scratchDocument } from '../scratch-document.ts';
import type { Context, SpottedIssue } from '../semantics/context.ts';
import { type ElaboratedDeclaration, elaborateFile, type Memory } from '../semantics/elaborate-file.ts';
import { reuseDeclarations } from '../semantics/names/visible-declarations.ts';
import { sectionsOf } from '../syntax/sections.ts';
import type { RelevantPart } from './relevant-part.ts';

export interface TrialContext {
  readonly original: LangiumDocument;
  readonly parser: LangiumCoreServices['parser'];
  readonly catalog: Catalog;
  readonly part: RelevantPart;
  readonly budget: {
    /** What the trials of the document may still parse or check. Both take about the same time per character. */
    characters: number;
    /** The tokens that may still be checked for errors that already have a repair. */
    alternatives: number;
  };
}

/** A part of a text, given by the numbers of characters before and after it, which an edit inside of it keeps. */
export interface Region {
  readonly before: number;
  readonly after: number;
}

export interface Trial {
  readonly text: string;
  readonly document: LangiumDocument;
  /** The number of characters from the first syntax error to the end; -1 without an error. */
  readonly unread: number;
  /** With a `region`, experiments that begin outside of it are left out. */
  check(region?: Region): Generator<void, readonly SpottedIssue[], void>;
  /** A part of the issues of `check`, found more quickly: charts and claims are left out unless they are in focus. */
  checkFocus(
    region: Region,
    isInFocus: (statement: AstNode) => boolean,
  ): Generator<void, readonly SpottedIssue[], void>;
}

export function trialOf({ original, parser, catalog, part, budget }: TrialContext, text: string): Trial {
  budget.characters -= text.length;
  const parseResult = parser.LangiumParser.parse<ast.Model>(text);
  reuseDeclarations(parseResult.value, part.reused);
  const textDocument = TextDocument.create(String(original.uri), 'syncline', 0, text);
  const errors = [
    ...parseResult.parserErrors
      .slice(0, 1)
      .map(({ token }) => (token.startOffset >= 0 ? token.startOffset : text.length)),
    ...parseResult.lexerErrors.map(({ offset }) => offset),
  ];
  const checked = new Map<ast.Declaration, ElaboratedDeclaration>();
  function* issuesOf(
    region: Region | undefined,
    known: typeof checked,
    isInFocus?: Context['isInFocus'],
  ): Generator<void, readonly SpottedIssue[], void> {
    const memory: Memory = {
      known: (declaration) =>
        region && isOtherExperiment(declaration, region, text) ? LEFT_OUT : known.get(declaration),
      remember: (declaration, found) => {
        budget.characters -= declaration.$cstNode?.length ?? 0;
        known.set(declaration, found);
      },
    };
    const options = { isTrial: true, reused: part.tables, ...(isInFocus && { isInFocus }) };
    return (yield* elaborateFile(parseResult.value, catalog, memory, options)).issues;
  }
  return {
    text,
    document: scratchDocument(parseResult.value, original, { parseResult, textDocument }),
    unread: Math.max(-1, ...errors.map((offset) => text.length - offset)),
    check: (region) => issuesOf(region, checked),
    checkFocus: (region, isInFocus) => issuesOf(region, new Map(), isInFocus),
  };
}

const LEFT_OUT: ElaboratedDeclaration = { issues: [], slowChecks: [], entries: [] };

function isOtherExperiment(declaration: ast.Declaration, { before, after }: Region, text: string): boolean {
  const offset = declaration.$cstNode?.offset ?? before;
  return ast.isExperiment(declaration) && (offset < before || offset >= text.length - after);
}

/** The experiment with the first syntax error, if that is in one. Its repair cannot affect the other experiments. */
export function brokenExperimentOf({ text, document }: Trial): Region | undefined {
  const section = sectionsOf(document.parseResult, text).find(({ hasError }) => hasError);
  if (!section || !ast.isExperiment(section.node)) return undefined;
  return { before: section.start, after: text.length - section.end };
}
