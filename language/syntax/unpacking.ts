/**
 * Lowers `let (a, b) = value` in the syntax tree. The written line declares a tuple named `(a, b)`, and is followed by
 * `let a = (a, b)[0]` and `let b = (a, b)[1]`, whose text is their name. Scopes, checks and editors then see plain `let` lines.
 */
import { type AstNode, AstUtils } from 'langium';
import * as ast from '../generated/ast.ts';

/** Tree walks skip properties that begin with `$`. */
interface Lowered extends AstNode {
  readonly $tuple?: ast.LetDeclaration;
  readonly $unpacked?: readonly ast.LetDeclaration[];
}

/** The declarations of `a` and `b` for the line `let (a, b) = value`; empty for other nodes. */
export const unpackedBy = (node: Lowered | undefined): readonly ast.LetDeclaration[] => node?.$unpacked ?? [];

/** The line `let (a, b) = value` for the declaration of `a` or `b`. */
export const tupleLineOf = (node: Lowered | undefined): ast.LetDeclaration | undefined => node?.$tuple;

export const isTupleLine = (node: Lowered | undefined): boolean => node?.$unpacked !== undefined;

export function lowerTupleLines(lines: readonly ast.LetDeclaration[]): void {
  for (const line of lines) {
    const names = line.names.splice(0).filter(({ name }) => name !== undefined);
    line.name = `(${names.map(({ name }) => name).join(', ')})`;
    const declarations = names.map((name, index) => asDeclaration(name, line, index));
    Object.assign(line, { $unpacked: declarations });
    const parent = line.$container;
    const siblings: AstNode[] = ast.isModel(parent) ? parent.declarations : parent.statements;
    siblings.splice(siblings.indexOf(line) + 1, 0, ...declarations);
  }
  for (const parent of new Set(lines.map(({ $container }) => $container))) {
    AstUtils.linkContentToContainer(parent, { deep: true });
  }
}

/** Changes the node itself, because the concrete tree points to it. */
function asDeclaration(name: AstNode, line: ast.LetDeclaration, index: number): ast.LetDeclaration {
  const { $cstNode } = name;
  const target = { $type: 'NameReference', $cstNode, target: { $refText: line.name, ref: line } };
  const position = { $type: 'NumberLiteral', $cstNode, value: String(index) };
  const value = { $type: 'Index', $cstNode, target, axes: [{ $type: 'AxisArgument', $cstNode, value: position }] };
  return Object.assign(name, {
    $type: 'LetDeclaration',
    $tuple: line,
    names: [],
    value,
  }) as AstNode as ast.LetDeclaration;
}

/**
 * The values of `let (a, b) = (x, 1)` in a body. Each name gets its value directly, and the line itself is no statement,
 * because no list of a run can mix vectors with numbers.
 */
export function directValuesOf(line: AstNode): readonly ast.Expression[] | undefined {
  if (!ast.isLetDeclaration(line) || !isTupleLine(line) || !ast.isBlock(line.$container)) return undefined;
  const { value } = line;
  return ast.isGroup(value) && value.items.length === unpackedBy(line).length ? value.items : undefined;
}
