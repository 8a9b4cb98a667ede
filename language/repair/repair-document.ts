/**
 * Repairs the syntax errors of a document one after the other, and checks the repaired text. So one mistake gives one
 * message, and the other mistakes of its declaration are still found.
 */

import { AstUtils } from 'langium';
import type { Range } from 'vscode-languageserver';
import { MEASURE_KINDS } from '../../runtime/api/statement-kinds.ts';
import { WORDS } from '../../runtime/bodies/methods/words/words.ts';
import * as ast from '../generated/ast.ts';
import type { SpottedIssue } from '../semantics/context.ts';
import type { ElaboratedFile } from '../semantics/elaborate-file.ts';
import { isOperation } from '../semantics/expectation.ts';
import { allOverloads } from '../semantics/functions/table.ts';
import { simpleError } from '../semantics/issues.ts';
import { spanOfSpot } from '../semantics/span.ts';
import { topLevelOf } from '../semantics/unaffected-experiments.ts';
import { MISSING_NAME, recover } from '../syntax/recover.ts';
import type { Section } from '../syntax/sections.ts';
import { applyEdits, type Edit, growthOf, sourceTokens } from '../syntax/source-tokens.ts';
import { type MarkedIssue, syntaxErrors } from '../syntax/syntax-errors.ts';
import { bestRepair } from './best-repair.ts';
import { LOCAL_CODES } from './follow-ups.ts';
import { relevantPart } from './relevant-part.ts';
import { brokenExperimentOf, type Trial, type TrialContext, trialOf } from './trial.ts';
import type { BrokenText } from './viable-changes.ts';

/** An issue with its range in the original document. */
export interface RangedIssue {
  readonly issue: MarkedIssue['issue'];
  readonly range: Range;
}

export interface Repaired {
  /** The syntax errors, at most one per line. */
  readonly errors: readonly RangedIssue[];
  /** The issues of the repaired text. */
  readonly others: readonly RangedIssue[];
  /** `true` if the search stopped before the last error. */
  readonly isPartial?: true;
}

/** Characters other than white space. Longer declarations would block the editor while they are parsed. */
const MAX_LENGTH = 12_000;
/** A text with more errors is probably in another language. */
const MAX_ERRORS = 16;
/** Of all trials together, so that diagnostics appear within a second. */
const MAX_TRIAL_CHARACTERS = 40_000;
/** Enough for all alternatives in a usual experiment. In long declarations, only the most likely ones are compared. */
const MAX_ALTERNATIVE_TOKENS = 1_000;

/**
 * The issues of the sections with syntax errors. `file` is the elaboration of the original. `undefined` if the sections
 * are too long, or too broken.
 */
export function* repairDocument(
  services: Pick<TrialContext, 'original' | 'parser' | 'catalog'>,
  sections: readonly Section[],
  file: ElaboratedFile,
): Generator<void, Repaired | undefined, void> {
  const {
    original,
    parser: { Lexer: lexer },
    catalog,
  } = services;
  const part = relevantPart(original.textDocument.getText(), sections, file);
  const budget = { characters: MAX_TRIAL_CHARACTERS, alternatives: MAX_ALTERNATIVE_TOKENS };
  const context = { ...services, part, budget };
  const { text } = part;
  if (text.replace(/\s+/g, '').length > MAX_LENGTH) return undefined;
  yield;
  let trial = trialOf(context, text);
  const { textDocument } = trial.document;
  const isKnown = knownWords(context);
  /** Each applies to the result of the one before. */
  const edits: Edit[] = [];
  const rangeOf = ({ start, end }: Pick<Edit, 'start' | 'end'>): Range => ({
    start: textDocument.positionAt(edits.reduceRight(offsetBefore, start)),
    end: textDocument.positionAt(edits.reduceRight(offsetBefore, end)),
  });
  const errors = new Map<number, RangedIssue>();
  const skipped = new Set<number>();
  for (let count = 0; trial.unread >= 0; count++) {
    yield;
    const [explained] = syntaxErrors(trial.document, lexer, catalog, [0], original.textDocument.getText());
    if (/limit|fault/.test(explained.issue.code)) return undefined;
    if (count === MAX_ERRORS || context.budget.characters < 0) {
      // Without these errors, Fix All would need one pass for each.
      const areSafe = [...errors.values()].every(({ issue }) => issue.fixes?.[0]?.isCertain);
      return areSafe ? { errors: [...errors.values()], others: [], isPartial: true } : undefined;
    }
    const broken = { text: trial.text, tokens: sourceTokens(lexer, trial.text), lexer, isKnown };
    const repair = yield* bestRepair(context, broken, explained, brokenExperimentOf(trial));
    const applied = repair ? [asInsertion(repair.edit, trial.text)] : skippingEdits(trial, broken);
    if (applied.length === 0) return undefined;
    const error = repair?.error ?? unfinishedLine(trial.text, applied[0], explained) ?? explained;
    const range = rangeOf(error);
    const { line } = range.start;
    if (!errors.has(line) && !skipped.has(line)) errors.set(line, { issue: error.issue, range });
    if (!repair) for (const edit of [error, ...applied]) skipped.add(rangeOf(edit).start.line);
    edits.push(...applied.toReversed());
    trial = repair?.trial ?? trialOf(context, applyEdits(trial.text, applied));
  }
  const lines = text.split(/\r\n?|\n/);
  const skippedWords = new Set([...skipped].flatMap((line) => lines[line].match(/\w+/g) ?? []));
  const others = (yield* trial.check()).flatMap((issue) => {
    const span = spanOfSpot(issue.spot);
    const range = rangeOf(span);
    const marked = trial.text.slice(span.start, span.end);
    // Its fixes would not fit a text that has not been repaired yet.
    if (marked !== textDocument.getText(range) || `${issue.message}${issue.hint}`.includes(MISSING_NAME)) return [];
    if (skipped.has(range.start.line)) return isOfOneToken(issue) && issue.fixes?.length ? [{ issue, range }] : [];
    if (issue.code === 'name/unknown' && skippedWords.has(marked)) return [];
    // A call without its closing bracket is still being typed.
    if (errors.has(range.start.line) && /^argument\/(missing|count)/.test(issue.code)) return [];
    const around = rangeOf(spanOfSpot({ node: topLevelOf(issue.spot.node) }));
    const isIncomplete = [...skipped].some((line) => around.start.line <= line && line <= around.end.line);
    return !isIncomplete || survivesSkipping(issue) ? [{ issue, range }] : [];
  });
  return errors.size > 0 ? { errors: [...errors.values()], others: others.map(withoutNodes) } : undefined;
}

/** The result is cached, and nodes would keep the tree of the trial in memory. */
function withoutNodes({ issue: { code, severity, message, hint, fixes }, range }: RangedIssue): RangedIssue {
  return { issue: { code, severity, message, hint, fixes }, range };
}

/** A fix that adds a token rewrites its neighbour too, whose own issues must keep their ranges. */
function asInsertion(edit: Edit, source: string): Edit {
  const { start, end, text } = edit;
  const replaced = source.slice(start, end);
  return text.startsWith(replaced) ? { start: end, end, text: text.slice(replaced.length) } : edit;
}

/** Maps an offset to the text before an edit. */
function offsetBefore(offset: number, edit: Edit): number {
  return offset <= edit.start ? offset : Math.max(edit.start, offset - growthOf(edit));
}

/** Makes the line of the first error parse, at the price of its meaning. */
function skippingEdits({ text, document, unread }: Trial, { tokens }: BrokenText): readonly Edit[] {
  const lineOf = (offset: number): number => document.textDocument.positionAt(offset).line;
  const characters = document.parseResult.lexerErrors.filter(
    ({ offset }) => lineOf(offset) <= lineOf(text.length - unread),
  );
  if (characters.length > 0)
    return characters.map(({ offset, length }) => ({ start: offset, end: offset + length, text: ' ' }));
  const { edits } = recover(tokens);
  // The tokens of a skipped block follow each other directly.
  const isSeparate = (edit: Edit, index: number): boolean =>
    index > 0 &&
    lineOf(edit.start) > lineOf(edits[index - 1].end) &&
    tokens.some(({ start }) => edits[index - 1].end <= start && start < edit.start);
  const end = edits.findIndex(isSeparate);
  return end < 0 ? edits : edits.slice(0, end);
}

/** After `let a =`, the parser takes the target of the next assignment for the value, and finds the error a line too late. */
function unfinishedLine(text: string, { start, text: inserted }: Edit, found: MarkedIssue): MarkedIssue | undefined {
  if (!inserted.trimStart().startsWith(MISSING_NAME) || !text.slice(start, found.start).includes('\n'))
    return undefined;
  return {
    issue: simpleError('syntax', 'expected an expression, found the end of the line'),
    start: start - 1,
    end: start,
  };
}

const isOfOneToken = ({ code }: SpottedIssue): boolean => code === 'unit/unknown' || code === 'number/form';

/** Whether an issue holds whatever the skipped lines were meant to say. */
function survivesSkipping({ code, spot }: SpottedIssue): boolean {
  if (LOCAL_CODES.test(code)) return true;
  if (code !== 'name/unknown') return false;
  // The metrics of an experiment depend on its operation.
  const experiment = AstUtils.getContainerOfType(spot.node, ast.isExperiment);
  return (
    !experiment ||
    experiment.statements.some((line) => isOperation(line) && !line.$cstNode?.text.includes(MISSING_NAME))
  );
}

/** Built-in names, and words that the file has elsewhere. */
function knownWords({ original, catalog }: TrialContext): BrokenText['isKnown'] {
  const builtIn = new Set(
    [...catalog.kinds, ...MEASURE_KINDS, ...allOverloads(catalog), ...WORDS].map(({ name }) => name),
  );
  const counts = new Map<string, number>();
  for (const word of original.textDocument.getText().match(/\w+/g) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1);
  return (word, nOwnUses = 0) => builtIn.has(word) || (counts.get(word) ?? 0) > nOwnUses;
}
