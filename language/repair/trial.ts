/** Parses and checks changed versions of a document, without the workspace and without the background checks. */
import { type LangiumCoreServices, type LangiumDocument, TextDocument } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import * as ast from '../generated/ast.ts';
import { scratchDocument } from '../scratch-document.ts';
import type { SpottedIssue } from '../semantics/context.ts';
import { elaborateFile } from '../semantics/elaborate-file.ts';
import type { Section } from '../syntax/sections.ts';

export interface TrialContext {
  readonly original: LangiumDocument;
  readonly parser: LangiumCoreServices['parser'];
  readonly catalog: Catalog;
  readonly budget: {
    /** What the trials of the document may still parse or check. Both take about the same time per character. */
    characters: number;
    /** The tokens that may still be checked for errors that already have a repair. */
    alternatives: number;
  };
}

export interface Trial {
  readonly text: string;
  readonly document: LangiumDocument;
  /** The number of characters from the first syntax error to the end; -1 without an error. */
  readonly unread: number;
  check(): Generator<void, readonly SpottedIssue[], void>;
}

export function trialOf({ original, parser, catalog, budget }: TrialContext, text: string): Trial {
  budget.characters -= text.length;
  const parseResult = parser.LangiumParser.parse<ast.Model>(text);
  const textDocument = TextDocument.create(String(original.uri), 'syncline', 0, text);
  const errors = [
    ...parseResult.parserErrors
      .slice(0, 1)
      .map(({ token }) => (token.startOffset >= 0 ? token.startOffset : text.length)),
    ...parseResult.lexerErrors.map(({ offset }) => offset),
  ];
  let issues: readonly SpottedIssue[] | undefined;
  return {
    text,
    document: scratchDocument(parseResult.value, original, { parseResult, textDocument }),
    unread: Math.max(-1, ...errors.map((offset) => text.length - offset)),
    *check() {
      if (issues) return issues;
      budget.characters -= text.length;
      issues = (yield* elaborateFile(parseResult.value, catalog, undefined, { isTrial: true })).issues;
      return issues;
    },
  };
}

/** The sections with errors and those that they use, at their lines and columns. */
export function relevantText(text: string, sections: readonly Section[]): string {
  const kept = new Set(sections.filter(({ hasError, node }) => hasError || ast.isImport(node)));
  // The set grows while it is read.
  for (const { start, end, hasError } of kept) {
    const words = [...new Set(text.slice(start, end).match(/\w+/g))];
    // A name has merged with its first argument if the bracket between them is missing.
    const uses = (name: string): boolean =>
      words.some((word) => word === name || (hasError && (word.startsWith(name) || word.endsWith(name))));
    for (const section of sections) if (ast.isImportable(section.node) && uses(section.node.name)) kept.add(section);
  }
  const blank = (part: string): string =>
    part.replace(/[^\r\n]+/g, (line, at) => (at + line.length < part.length ? '' : ' '.repeat(line.length)));
  return sections
    .map((section) => (kept.has(section) ? String : blank)(text.slice(section.start, section.end)))
    .join('');
}
