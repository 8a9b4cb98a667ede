/** The loop of Fix All and `syncline check --fix`: applies safe fixes and checks the text again, until none is left. */
import type { PlacedIssue } from '../analyze.ts';
import type { FormatSource } from '../editor/formatting/format-source.ts';
import type { Span } from '../semantics/span.ts';
import { applyEdits, type Edit, growthOf } from '../syntax/source-tokens.ts';
import { ambiguousStatements, overlaps } from './ambiguous-statements.ts';
import { formatChangedLines } from './changed-lines.ts';
import { documentOf, type IssuesOf, rangeOf, workingFixes } from './working-fixes.ts';

export interface Fixed {
  readonly text: string;
  readonly nFixes: number;
}

interface SafeEdit extends Edit {
  readonly issue: PlacedIssue;
}

/** Stops fixes that extend the text forever. A very long declaration needs a pass for each syntax error. */
const MAX_PASSES = 1_000;

export async function applySafeFixes(original: string, check: IssuesOf, format: FormatSource): Promise<Fixed> {
  const checked = new Map<string, ReturnType<IssuesOf>>();
  const issuesOf: IssuesOf = (text) => {
    const issues = checked.get(text) ?? check(text);
    checked.set(text, issues);
    return issues;
  };
  // Only the original text decides, because fixes write `^` and `//` themselves.
  let ambiguous: readonly Span[] = ambiguousStatements(original);
  let text = original;
  let nFixes = 0;
  const seen = new Set<string>();
  while (!seen.has(text) && seen.size < MAX_PASSES) {
    seen.add(text);
    const edits = await workingEdits(text, safeEdits(text, await issuesOf(text), ambiguous), issuesOf);
    text = applyEdits(text, edits);
    ambiguous = ambiguous.map((span) => spanAfter(span, edits));
    nFixes += edits.length;
  }
  return text === original ? { text, nFixes: 0 } : { text: formatChangedLines(original, text, format), nFixes };
}

/** In the order of the text, and an outer edit before those inside it. */
function safeEdits(text: string, issues: readonly PlacedIssue[], ambiguous: readonly Span[]): SafeEdit[] {
  const document = documentOf(text);
  const lineEnd = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  // The other issues of these lines were found in a repaired text, which may be a guess.
  const brokenLines = new Set(issues.filter(isSyntaxError).map(({ place }) => place.startLine));
  const edits = issues.flatMap((issue) => {
    const [fix] = issue.fixes ?? [];
    if (!fix || (!isSyntaxError(issue) && brokenLines.has(issue.place.startLine))) return [];
    const range = rangeOf(issue.place);
    const span = { start: document.offsetAt(range.start), end: document.offsetAt(range.end) };
    const isSafe = fix.isCertain || (fix.isAmbiguous && !ambiguous.some((one) => overlaps(one, span)));
    return isSafe ? [{ ...span, text: fix.replacement.replace(/\r\n?|\n/g, lineEnd), issue }] : [];
  });
  return edits.sort((a, b) => a.start - b.start || b.end - a.end);
}

/** Turns safe fixes into suggestions in lines that `applySafeFixes` skips, because their syntax error remains. */
export function withBlockedFixes<I extends PlacedIssue>(issues: readonly I[]): I[] {
  const remaining = issues.filter((issue) => isSyntaxError(issue) && !issue.fixes?.[0]?.isCertain);
  const brokenLines = new Set(remaining.map(({ place }) => place.startLine));
  return issues.map((issue) => {
    if (isSyntaxError(issue) || !issue.fixes?.[0]?.isCertain || !brokenLines.has(issue.place.startLine)) return issue;
    const reason = 'correct the syntax error in this line first';
    const fixes = issue.fixes.map(({ isCertain, ...fix }) => (isCertain ? { ...fix, isLikely: true } : fix));
    return { ...issue, hint: issue.hint ? `${issue.hint}; ${reason}` : reason, fixes };
  });
}

const isSyntaxError = ({ code }: PlacedIssue): boolean => code === 'syntax';

/**
 * The edits of one pass. All are tried together, and only those with an issue in their new text are tried alone. Syntax
 * errors come first, because they can hide a part of what another fix must read.
 */
async function workingEdits(text: string, candidates: readonly SafeEdit[], issuesOf: IssuesOf): Promise<SafeEdit[]> {
  if (candidates.length === 0) return [];
  const ofSyntax = candidates.filter(({ issue }) => isSyntaxError(issue));
  const edits: SafeEdit[] = [];
  for (const edit of ofSyntax.length > 0 ? ofSyntax : candidates) {
    if (edit.start > (edits.at(-1)?.end ?? -1)) edits.push(edit);
  }
  const changed = documentOf(applyEdits(text, edits));
  const issues = await issuesOf(changed.getText());
  const offsets = issues.map(({ place }) => changed.offsetAt(rangeOf(place).start));
  const hasDuplicate = issues.some(({ code }) => code.endsWith('/duplicate'));
  const working: SafeEdit[] = [];
  for (const edit of edits) {
    const { start, end } = spanAfter(edit, edits);
    const isSuspect = hasDuplicate || offsets.some((offset) => start <= offset && offset <= end);
    if (!isSuspect || (await worksAlone(text, edit, issuesOf))) working.push(edit);
  }
  // Two fixes can give two arguments the same name, which only the next pass shows.
  if (working.length > 0) return hasDuplicate ? working.slice(0, 1) : working;
  const untried = candidates.filter((edit) => !edits.includes(edit));
  return workingEdits(text, untried, issuesOf);
}

async function worksAlone(text: string, edit: SafeEdit, issuesOf: IssuesOf): Promise<boolean> {
  const range = rangeOf(edit.issue.place);
  const fix = { ...edit.issue.fixes?.[0], isCertain: true, edits: [{ range, newText: edit.text }] };
  return (await workingFixes(text, { code: edit.issue.code, range }, [fix], issuesOf)).length > 0;
}

function spanAfter({ start, end }: Span, edits: readonly Edit[]): Span {
  const moved = (offset: number): number =>
    edits.reduce((sum, edit) => (edit.end <= offset ? sum + growthOf(edit) : sum), offset);
  return { start: moved(start), end: moved(end) };
}
