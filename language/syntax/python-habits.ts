/** Recognizers of expressions and statements of Python that have another form here. */
import { code, replaceBy, replaceSafelyBy, simpleError } from '../semantics/issues.ts';
import type { SyntaxIssue, SyntaxSpot } from './syntax-spot.ts';
import { lineAround, lineBefore } from './token.ts';

/** `x[1:]`, `x[:-1]`, `x[1:10]` */
export function slice({ found, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!found) return undefined;
  const { line, span } = lineAround(text, found);
  for (const { 0: written, 1: name, 2: from, 3: to, index } of line.matchAll(/(\w+)\[([-+\w ]*):([-+\w ]*)\]/g)) {
    const start = span[0] + index;
    const end = start + written.length;
    // `time[alg: ]` only lacks its value.
    if (found.startOffset < start || found.startOffset >= end || /^(?:expect|chart)\b/.test(line) || to === ' ')
      continue;
    const bound = (value: string): string => value.trim().replace(/^-\s*/, `length(${name}) - `);
    const item = ['i', 'j', 'k'].find((one) => !new RegExp(`\\b${one}\\b`).test(text)) ?? 'item';
    const items = `[${name}[${item}] for ${item} in ${bound(from) || 0} ..< ${bound(to) || `length(${name})`}]`;
    const hint = `list the items with a comprehension, as in ${code(`vector(${items})`)}, or select rows after \`reshape\``;
    const fixes = [`vector(${items})`, items].map(replaceBy);
    return { ...simpleError('syntax', `there are no slices, found ${code(written)}`, hint, fixes), span: [start, end] };
  }
  return undefined;
}

/** `tor[i // n]`, where the comment hides the rest of the line. */
export function floorDivision({ previous, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!previous || !/[\w)\]]$/.test(previous.image)) return undefined;
  const end = previous.startOffset + previous.image.length;
  const [, blanks, comment] = /^([ \t]*)\/\/(.*)/.exec(text.slice(end)) ?? [];
  const count = (signs: RegExp): number => comment.match(signs)?.length ?? 0;
  if (
    comment === undefined ||
    (count(/[)\]]/g) <= count(/[([]/g) && !/^\s*\w+(?:\s*[-+*<>=!]+\s*\w+)*\s*(?:\{|from\b|to\b|then\b)/.test(comment))
  )
    return undefined;
  const start = end + blanks.length;
  const fix = { ...replaceSafelyBy('div'), replacement: `${blanks ? '' : ' '}div${/^\s/.test(comment) ? '' : ' '}` };
  const message = '`//` begins a comment, so the rest of the line is not read';
  return { ...simpleError('syntax', message, 'integer division is written `div`', [fix]), span: [start, start + 2] };
}

/** `elif`, which the parser takes for the target of an assignment. */
export function elif({ previous, rule }: SyntaxSpot): SyntaxIssue | undefined {
  if (rule !== 'Assignment' || !previous || !/^(?:elif|elsif|elseif)$/.test(previous.image)) return undefined;
  const issue = simpleError('syntax', `there is no ${code(previous.image)}`, 'write `else if`', [
    replaceSafelyBy('else if'),
  ]);
  return { ...issue, span: [previous.startOffset, previous.startOffset + previous.image.length] };
}

/** `vary seed = range(3)` */
export function variedSeed({ found, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (found?.image !== 'seed' || lineBefore(text, found).trim() !== 'vary') return undefined;
  const { line, span } = lineAround(text, found);
  const values = line.replace(/^[^=]*=\s*/, '');
  const [, from, open, to] = /^(\d+)\s*\.\.(<?)\s*(\d+)$/.exec(values) ?? [];
  const ofRange = to && Number(to) - Number(from) + Number(!open);
  const count =
    /^range\((\d+)\)$/.exec(values)?.[1] ?? (/^\[[\d\s,]+\]$/.test(values) ? values.split(',').length : ofRange);
  const meant = `repeat ${count ?? 3}`;
  const hint = `write ${code(meant)}, which runs each point with several seeds`;
  return { ...simpleError('syntax', 'the seed is not an axis', hint, count ? [replaceBy(meant)] : []), span };
}
