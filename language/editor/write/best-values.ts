/**
 * Writes the best values of a search to its file: each `search` line becomes a `vary` line with one value, and the
 * goals are removed. So are settings that only occur in another value, such as `rate` in `sgd(lr: rate)`, where their
 * value is written instead.
 */
import { type AstNode, AstUtils, type CstNode } from 'langium';
import type { FoundValues, OffsetEdit } from '../../../runtime/api/write-request.ts';
import { formatQuantity } from '../../../runtime/base/units/format.ts';
import * as ast from '../../generated/ast.ts';

/** Significant digits; the search chooses four. */
const DIGITS = 12;
/**
 * In the label of a kind: a text in quotes, or a name that is not that of a parameter, as `lr` is in `sgd(lr: rate)`.
 */
const IN_LABEL = /"(?:[^"\\]|\\.)*"|[\p{L}_][\p{L}\p{N}_]*(?![\p{L}\p{N}_]|\s*:)/gu;

/** Empty if the experiment has no `search` lines any more. */
export function bestValuesEdits(
  text: string,
  { statements }: ast.Experiment,
  { values, axes }: FoundValues,
): readonly OffsetEdit[] {
  const lines = statements.filter(isOfSearch);
  const printIn = valuePrinter(lines, axes);
  const print = (name: string): string => printIn(values, name);
  const readElsewhere = new Set(nodesIn(statements.filter((line) => !isOfSearch(line))).flatMap(namesAt));
  const labels = Object.values(values).filter((value) => typeof value === 'string');
  const inLabels = new Set(labels.flatMap((label) => label.match(IN_LABEL) ?? []));
  const isWrittenOut = (name: string): boolean =>
    typeof values[name] === 'number' && inLabels.has(name) && !readElsewhere.has(name);
  const edits = lines.map((line): OffsetEdit => {
    const node = line.$cstNode!;
    const names = ast.isVary(line) ? line.axes.map(({ name }) => name) : [];
    const isUnused = names.some((name) => values[name] === undefined);
    // Another method may need the setting.
    if (ast.isVary(line) && isUnused && names.some((name) => readElsewhere.has(name))) return asVaried(line);
    if (isUnused || names.every(isWrittenOut)) return removal(text, node);
    const written = names.map(print).join(', ');
    const [left, right] = names.length > 1 ? [`(${names.join(', ')})`, `(${written})`] : [names[0], written];
    return { start: node.offset, end: node.end, text: `vary ${left} = [${right}]` };
  });
  return edits.some((edit) => edit.text !== '') ? edits : [];
}

export const isOfSearch = (line: ast.Statement): boolean => ast.isGoal(line) || (ast.isVary(line) && line.searched);

/** Returns the function that writes the value of an axis of these lines as source text. */
export function valuePrinter(lines: readonly ast.Statement[], axes: FoundValues['axes']) {
  // Results do not tell a text from the label of a kind.
  const quoted = new Set(
    nodesIn(lines)
      .filter(ast.isText)
      .filter(isChoice)
      .map(({ value }) => value),
  );
  const print = (values: FoundValues['values'], name: string): string => {
    const value = values[name];
    const unit = axes.find((axis) => axis.name === name)?.unit ?? '';
    if (typeof value === 'number') return formatQuantity(value, unit, DIGITS);
    if (quoted.has(String(value))) return JSON.stringify(value);
    return String(value).replace(IN_LABEL, (word) => (typeof values[word] === 'number' ? print(values, word) : word));
  };
  return print;
}

/** The line with all its values, or with the start of a continuous range. */
function asVaried(line: ast.Vary): OffsetEdit {
  const { offset: start, end, text } = line.$cstNode!;
  const { operator, by, count, start: first } = line.values;
  if (operator && !by && !count) return { start, end, text: `vary ${line.axes[0].name} = [${first.$cstNode?.text}]` };
  return { start, end, text: text.replace('search', 'vary') };
}

export const nodesIn = (lines: readonly AstNode[]): AstNode[] =>
  lines.flatMap((line) => AstUtils.streamAst(line).toArray());

/** Whether a value stands in the list of a `search` line itself, and is not an argument. */
const isChoice = (node: AstNode): boolean => !AstUtils.hasContainerOfType(node, ast.isArgument);

export function namesAt(node: AstNode): readonly string[] {
  if (ast.isNameReference(node)) return [node.target.$refText];
  return ast.isAxisArgument(node) && node.axis ? [node.axis.$refText] : [];
}

/** Removes the indentation, a comment behind it and the line break too, if no other statement shares the line. */
export function removal(text: string, { offset: start, end }: CstNode): OffsetEdit {
  const from = text.lastIndexOf('\n', start - 1) + 1;
  const rest = /^[ \t]*(?:\/\/[^\n]*|\r)?\n/.exec(text.slice(end));
  const isAlone = text.slice(from, start).trim() === '' && rest;
  return isAlone ? { start: from, end: end + rest[0].length, text: '' } : { start, end, text: '' };
}
