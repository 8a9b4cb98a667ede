/** Proposes edits of the text for a change that an explanation lists. They are guesses until their plans are checked. */
import { type AstNode, AstUtils } from 'langium';
import type { LinkEdit, SettingEdit, ValueEdit } from '../../../../runtime/api/training-explanation.ts';
import type { OffsetEdit } from '../../../../runtime/api/write-request.ts';
import * as ast from '../../../generated/ast.ts';
import { localsAround } from '../../../semantics/bodies/body-locals.ts';
import { paramAt } from '../../../semantics/expectation.ts';
import { referredName } from '../../../semantics/names/referred-name.ts';
import { wholeModel } from '../../../semantics/names/visible-declarations.ts';
import { type Origin, originsOf } from '../../../semantics/values/origins.ts';
import { applyEdits } from '../../../syntax/source-tokens.ts';
import { itemsAt, linkSites, settingSites, type WrittenPoint } from './setting-sites.ts';
import { scaledSource, valueSource } from './value-source.ts';

export interface NodeEdit extends OffsetEdit {
  readonly node: AstNode;
}

export interface ChangeCandidate {
  /** In the order of the text, and all in the file of the experiment. */
  readonly edits: readonly NodeEdit[];
  /** An `item` extends a `vary` list, and a `copy` replaces a declared name with its edited call. */
  readonly form: 'item' | 'inPlace' | 'copy';
}

type Edits = readonly NodeEdit[];

const replace = (node: AstNode, text: string): NodeEdit => ({
  node,
  start: node.$cstNode!.offset,
  end: node.$cstNode!.end,
  text,
});
const insertAfter = (node: AstNode, text: string, distance = 0): NodeEdit => {
  const offset = node.$cstNode!.end + distance;
  return { node, start: offset, end: offset, text };
};
const inOrder = (edits: Edits): Edits => edits.toSorted((a, b) => a.start - b.start);
const areInside = (edits: Edits, outer: AstNode): boolean =>
  edits.every(({ node }) => AstUtils.hasContainerOfType(node, (container) => container === outer));

function editedText({ $cstNode }: AstNode, edits: Edits): string {
  const { text, offset } = $cstNode!;
  return applyEdits(
    text,
    inOrder(edits).map((edit) => ({ ...edit, start: edit.start - offset, end: edit.end - offset })),
  );
}

/** Best first. */
export function changeCandidates(point: WrittenPoint, settings: readonly SettingEdit[]): readonly ChangeCandidate[] {
  const inPlace = settings
    .map((setting) => ('statements' in setting ? linkEdits(point, setting) : valueEdits(point, setting)))
    .reduce((combined, next) => combined.flatMap((first) => next.map((second) => [...first, ...second])));
  const owners = settings.flatMap(({ path }) => settingSites(point, path).owners);
  const copies = inPlace.flatMap((edits): Edits[] => {
    const owner = owners.find(({ node, usedAt, caller }) => usedAt && !caller && areInside(edits, node));
    return owner?.usedAt ? [[replace(owner.usedAt, editedText(owner.node, edits))]] : [];
  });
  const withItem = (edits: Edits): Edits => addedItem(point, edits, settings) ?? [];
  const candidates: ChangeCandidate[] = [
    ...inPlace.map((edits) => ({ edits: withItem(edits), form: 'item' as const })),
    ...inPlace.map((edits) => ({ edits, form: 'inPlace' as const })),
    ...[...copies.map(withItem), ...copies].map((edits) => ({ edits, form: 'copy' as const })),
  ];
  const file = wholeModel(point.experiment.node);
  return candidates
    .filter(({ edits }) => edits.length > 0 && edits.every(({ node }) => wholeModel(node) === file))
    .map(({ edits, form }) => ({ edits: inOrder(edits), form }));
}

/** The names that the edits replace with a value, although columns or charts of the experiment still read them. */
export function keptConstants({ experiment }: WrittenPoint, { edits, form }: ChangeCandidate): readonly string[] {
  if (form !== 'inPlace') return [];
  const replaced = edits.flatMap(({ node, start, end }) =>
    start < end && ast.isNameReference(node) ? [referredName(node)] : [],
  );
  const read = experiment.node.statements
    .filter((statement) => ast.isLetDeclaration(statement) || ast.isChart(statement))
    .flatMap((statement) => AstUtils.streamAst(statement).filter(ast.isNameReference).toArray())
    .filter((node) => !edits.some((edit) => edit.node === node))
    .map(referredName);
  return [...new Set(replaced)].filter((name) => read.includes(name));
}

function valueEdits(point: WrittenPoint, { path, value }: ValueEdit): readonly Edits[] {
  const { written, origins, omitting, param } = settingSites(point, path);
  const text = valueSource(value, param, point.catalog, origins.at(0)?.node);
  // An item of an axis can be the name of a constant.
  const items = Object.values(itemsAt(point)).filter(
    (item) => typeof value === 'number' && originsOf({ node: item }).some(({ node }) => node === origins.at(0)?.node),
  );
  const nodes = new Set([...[...origins, ...written].filter(isReplaceable).map(({ node }) => node), ...items]);
  return [
    ...[...nodes].map((node) => [replace(node, text)]),
    ...omitting.map(({ node }) => [addedArgument(node, `${path.at(-1)}: ${text}`)]),
  ];
}

/** An expression of the parameters of a function also serves its other calls, and a bound of a range is no single value. */
function isReplaceable({ node, caller }: Origin): boolean {
  if ((ast.isRange(node.$container) || ast.isSpan(node.$container)) && node.$container.operator) return false;
  const isLocal = (part: AstNode): boolean =>
    ast.isNameReference(part) && localsAround(part, referredName(part)).length > 0;
  return !caller || !AstUtils.streamAst(node).some(isLocal);
}

function addedArgument(node: ast.Expression, text: string): NodeEdit {
  if (!ast.isCall(node)) return insertAfter(node, `(${text})`);
  const last = node.args.at(-1);
  return last ? { ...insertAfter(last, `, ${text}`), node } : insertAfter(node, text, -1);
}

/** Appends an edited copy of the point's item to its `vary` list. This keeps the old points, and the claims that name them. */
function addedItem(point: WrittenPoint, edits: Edits, settings: readonly SettingEdit[]): Edits | undefined {
  const row = Object.values(itemsAt(point))
    .map((item) => (ast.isGroup(item.$container) ? item.$container : item))
    .find((item) => areInside(edits, item));
  if (!row || !ast.isList(row.$container)) return undefined;
  // A row with a label needs another label.
  const labels = ast.isGroup(row) ? row.items.filter(ast.isText).slice(0, 1) : [];
  const suffixes = settings.flatMap((setting) => {
    if ('statements' in setting) return [];
    const { param, origins } = settingSites(point, setting.path);
    return [`, ${setting.path.at(-1)}: ${valueSource(setting.value, param, point.catalog, origins.at(0)?.node)}`];
  });
  return appendedTo(
    row.$container,
    editedText(row, [...edits, ...labels.map((label) => insertAfter(label, suffixes.join(''), -1))]),
  );
}

/** Follows the layout of the list. A comment stays with its item. */
function appendedTo({ items, $cstNode }: ast.List, item: string): Edits {
  const last = items[items.length - 1];
  const { text, offset } = $cstNode!;
  const lineStart = /\r?\n[ \t]*$/.exec(text.slice(0, last.$cstNode!.offset - offset))?.[0];
  const restOfLine = /^[ \t]*(,?)[ \t]*(?:\/\/.*)?(?=\r?\n)/.exec(text.slice(last.$cstNode!.end - offset));
  if (!lineStart || !restOfLine) return [insertAfter(last, `,${lineStart ?? ' '}${item}`)];
  const [rest, comma] = restOfLine;
  const edit = insertAfter(last, `${comma ? '' : ','}${rest}${lineStart}${item}${comma}`);
  return [{ ...edit, end: edit.end + rest.length }];
}

/** Scales the constants that the statements name, or else their arguments. */
function linkEdits(point: WrittenPoint, edit: LinkEdit): readonly Edits[] {
  const values = linkSites(point, edit)
    .nodes.flatMap((node) => AstUtils.streamAst(node).filter(ast.isArgument).toArray())
    .filter(
      (argument) => paramAt(argument, point.catalog)?.param.kind === (edit.speed === 'latency' ? 'time' : 'bandwidth'),
    )
    .map(({ value }) => value);
  const origins = values.flatMap((node) => {
    const found = originsOf({ node });
    return found.length > 0 ? found.map((origin) => origin.node) : [node];
  });
  return [[...new Set(origins)], values].map((nodes) =>
    nodes.map((node) => replace(node, scaledSource(node, edit.factor))),
  );
}
