/** Recognizers of expressions and statements of Python that have another form here. */

import { GIVEN_NAMES } from '../../runtime/bodies/methods/given-names.ts';
import { freeName } from '../editor/actions/free-name.ts';
import { code, replaceBy, replaceLikelyBy, replaceSafelyBy, simpleError } from '../semantics/issues.ts';
import { itemsAt } from './brackets.ts';
import { declarationSpan } from './first-words.ts';
import { LEXEME } from './lexemes.ts';
import { beginsWithOperand } from './loose-statements.ts';
import type { SyntaxIssue, SyntaxSpot } from './syntax-spot.ts';
import { lineAround, lineBefore } from './token.ts';

/** Whether an offset is in a topology, an algorithm or a `fn` without vectors. These compute with lists. */
export function isInNetworkCode(text: string, offset: number): boolean {
  const head = text.slice(declarationSpan(text, offset)[0], offset);
  return /^\s*(?:topology|algorithm|fn(?!.*\bvector\b))/.test(head);
}

const SLICE = /(\w+|[)\]])\[([-+*\w ()]*)(:|\.\.<?)([-+*\w ()]*)\]/g;

/** `x[1:]`, `x[:-1]`, `x[1 ..< 10]` */
export function slice({ found, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!found) return undefined;
  const { line, span } = lineAround(text, found);
  for (const { 0: written, 1: target, 2: from, 3: operator, 4: to, index } of line.matchAll(SLICE)) {
    const start = span[0] + index;
    const end = start + written.length;
    // `time[alg: ]` only lacks its value.
    if (found.startOffset < start || found.startOffset >= end || /^(?:expect|chart)\b/.test(line) || to === ' ')
      continue;
    const isVariable = /^\w/.test(target);
    const items = sliceAsComprehension(
      isVariable ? target : 'list',
      { from, to, isInclusive: operator === '..' },
      text,
    );
    const isList = isInNetworkCode(text, found.startOffset);
    const texts = isList ? [items] : [`vector(${items})`, items];
    const first = isVariable ? '' : 'assign the value to a variable, and ';
    const hint = `${first}list the items with a comprehension, as in ${code(texts[0])}${isList ? '' : ', or select rows after `reshape`'}`;
    const marked = isVariable ? written : written.slice(1);
    const fixes = isVariable ? texts.map(replaceBy) : [];
    return {
      ...simpleError('syntax', `there are no slices, found ${code(marked)}`, hint, fixes),
      span: [end - marked.length, end],
    };
  }
  return undefined;
}

/** `path[::-1]` */
export function reversingSlice({ found, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!found || !text.startsWith('::-1]', found.startOffset) || !isInNetworkCode(text, found.startOffset))
    return undefined;
  return simpleError('syntax', 'there are no slices, found `[::-1]`', 'write `reversed(list)`');
}

/** `any(v > 0 for v in path)` */
export function generator({ found, wanted, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (found?.image !== 'for' || wanted !== ')') return undefined;
  const callee = /\b(any|all|sum|min|max)\((?!\[)/.exec(lineBefore(text, found))?.[1];
  if (callee === undefined) return undefined;
  const issue = simpleError('syntax', 'a comprehension needs square brackets', `write ${code(`${callee}([… for …])`)}`);
  return { ...issue, isGuess: true };
}

/** `continue`, which the parser takes for the target of an assignment. */
export function continueStatement({ previous, rule }: SyntaxSpot): SyntaxIssue | undefined {
  if (rule !== 'Assignment' || previous?.image !== 'continue') return undefined;
  const issue = simpleError(
    'syntax',
    'there is no `continue`',
    'put the rest of the loop body in `if not (condition) { … }`',
  );
  return { ...issue, span: [previous.startOffset, previous.startOffset + previous.image.length] };
}

/** `queue.append(v)`, `queue.extend(path)`, `push(queue, v)` */
export function appendMethod({ found, rule, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (rule !== 'Assignment' || found?.image !== '(' || !isInNetworkCode(text, found.startOffset)) return undefined;
  const [callee, owner, method] =
    /(?:(\w+(?:\[[^{}=]*\])?)\.)?\b(append|push|push_back|add|extend|concat)$/.exec(lineBefore(text, found)) ?? [];
  const args = itemsAt(text, found.startOffset);
  if (callee === undefined || !args) return undefined;
  const [list, ...values] = [...(owner ? [owner] : []), ...args.items].map((item) => item.trim());
  if (values.length === 0) return undefined;
  const meant = `${list} = ${list} + ${/extend|concat/.test(method) ? values.join(' + ') : `[${values.join(', ')}]`}`;
  const issue = simpleError('syntax', `lists have no method ${code(method)}`, `write ${code(meant)}`, [
    replaceLikelyBy(meant),
  ]);
  return { ...issue, span: [found.startOffset - callee.length, args.end] };
}

/** `let a, b = pair`, `a, b = b, a` */
export function unpacking({ found, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!found || !/^[(,=]$/.test(found.image)) return undefined;
  const { line, span } = lineAround(text, found);
  const match = /(?<=^|[{}]\s*)(let\b\s*)?\(?(\w+(?:\s*,\s*\w+)+)\)?\s*=(?!=)\s*([^{};]*[^{};\s])/.exec(line);
  if (!match) return undefined;
  const [written, declares, targets, value] = match;
  const names = targets.split(',').map((name) => name.trim());
  const values = itemsAt(`(${value})`, 0)?.items.map((item) => item.trim()) ?? [];
  const start = span[0] + match.index;
  const marked = [start, start + written.length] as const;
  // `a, b = 0` could mean both, and a comment or a chain of assignments is not part of the value.
  const isTuple = values.length === names.length || (values.length === 1 && !/^-?\d/.test(value));
  const isPlain = isTuple && !/#|[^=!<>]=(?!=)|[-+*/,]$/.test(value);
  const [from, to] = declarationSpan(text, start);
  const earlier = `${text.slice(from, start)} ${value}`.replace(LEXEME, '');
  const known = names.filter((name) => isKnownName(name, earlier, text));
  if (declares || known.length === 0) {
    if (/^let\s*\(/.test(written)) return undefined;
    // In a method, a name that is assigned again may be meant as a `state`.
    const assignment = new RegExp(`\\b(?:${names.join('|')})\\b[\\w, ]*[-+*/]?=(?!=)`);
    const mayBeState = !declares && !isInNetworkCode(text, start) && assignment.test(text.slice(marked[1], to));
    const meant = `let (${names.join(', ')}) = ${values.length > 1 ? `(${value})` : value}`;
    const fixes = [replaceLikelyBy(meant, isPlain && !mayBeState)];
    return {
      ...simpleError(
        'syntax',
        `unpacking a tuple needs ${declares ? '' : '`let` and '}parentheses`,
        `write ${code(meant)}`,
        fixes,
      ),
      span: marked,
    };
  }
  // All values are computed before the first name changes.
  const isParallel = values.length === names.length;
  const temporaries = isParallel ? names.map((name) => freeName(`${name}Next`, text)) : [freeName('tuple', text)];
  const isKept = !isParallel && /^\w+$/.test(value);
  const sources = isKept ? values : temporaries;
  const lines = [
    ...(isKept ? [] : temporaries.map((name, i) => `let ${name} = ${isParallel ? values[i] : value}`)),
    ...names.map((name, i) => `${name} = ${isParallel ? sources[i] : `${sources[0]}[${i}]`}`),
  ];
  const fix = {
    title: 'Assign each name separately',
    replacement: lines.join(`\n${/^\s*/.exec(lineBefore(text, found))}`),
    ...(isPlain && isParallel && known.length === names.length ? { isCertain: true } : { isLikely: true }),
  };
  const message = 'an assignment cannot unpack a tuple';
  return {
    ...simpleError('syntax', message, `write ${lines.map(code).join(', then ')}`, [fix]),
    span: marked,
  };
}

/** `earlier` is the code of the declaration up to the assignment. */
function isKnownName(name: string, earlier: string, text: string): boolean {
  if (name === '_') return false;
  const category = /\w+/.exec(earlier)?.[0];
  const given = Object.entries(GIVEN_NAMES).find(([one]) => one === category)?.[1] ?? [];
  const declaration = new RegExp(`(?:^let|\\bstate)\\s+${name}\\b`, 'm');
  return given.some((one) => one.name === name) || new RegExp(`\\b${name}\\b`).test(earlier) || declaration.test(text);
}

const OVER_NUMBERS = /^ +in +(?:range\(|\[ *-?\d|(?:[^{()[\]\n]|\([^()]*\))*\.\.)/;

/** `for a, b in edges()` */
export function unpackingFor({ found, previous, wanted, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (found?.image !== ',' || wanted !== 'in' || !previous) return undefined;
  const start = previous.startOffset;
  const names = /^\w+(?: *, *\w+)+(?= +in\b)/.exec(text.slice(start))?.[0];
  if (names === undefined) return undefined;
  const meant = `(${names})`;
  const issue = simpleError('syntax', 'unpacking a tuple needs parentheses', `write ${code(meant)}`, [
    // In `for i, j in 0 ..< n`, each name may be meant to run through the range.
    replaceLikelyBy(meant, !OVER_NUMBERS.test(text.slice(start + names.length))),
  ]);
  return { ...issue, span: [start, start + names.length] };
}

/** An empty bound is an end of the list, and a negative one counts from its end. `source` has the names in use. */
export function sliceAsComprehension(
  list: string,
  { from, to, isInclusive }: { readonly from: string; readonly to: string; readonly isInclusive?: boolean },
  source: string,
): string {
  const bound = (value: string): string => value.trim().replace(/^-\s*/, `length(${list}) - `);
  const item = ['i', 'j', 'k'].find((one) => !new RegExp(`\\b${one}\\b`).test(source)) ?? freeName('item', source);
  const end = bound(to) ? `${isInclusive ? '..' : '..<'} ${bound(to)}` : `..< length(${list})`;
  return `[${list}[${item}] for ${item} in ${bound(from) || 0} ${end}]`;
}

/** `tor[i // n]`, where the comment hides the rest of the line. */
export function floorDivision({ previous, text }: SyntaxSpot): SyntaxIssue | undefined {
  if (!previous || !/[\w)\]]$/.test(previous.image)) return undefined;
  const end = previous.startOffset + previous.image.length;
  const [, blanks, comment] = /^([ \t]*)\/\/(.*)/.exec(text.slice(end)) ?? [];
  if (comment === undefined) return undefined;
  const isSafe = hidesCode(comment);
  if (!isSafe && !/^\s*\w+(?:\s*[-+*<>=!]+\s*\w+)*\s*(?:\{|from\b|to\b|then\b)/.test(comment)) return undefined;
  const start = end + blanks.length;
  const fix = {
    ...replaceLikelyBy('div', isSafe),
    replacement: `${blanks ? '' : ' '}div${/^\s/.test(comment) ? '' : ' '}`,
  };
  const message = '`//` begins a comment, so the rest of the line is not read';
  return { ...simpleError('syntax', message, 'integer division is written `div`', [fix]), span: [start, start + 2] };
}

/** Whether the text of a comment continues its line: it closes a bracket, or opens a block. */
export function hidesCode(comment: string): boolean {
  const count = (signs: RegExp): number => comment.match(signs)?.length ?? 0;
  return (count(/[)\]]/g) > count(/[([]/g) || comment.includes('{')) && beginsWithOperand(comment);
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
