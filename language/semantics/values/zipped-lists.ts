/** Recognizes `zip` and `enumerate` from the syntax tree alone, for analyses that run before linking. */
import * as ast from '../../generated/ast.ts';
import { calleeName } from '../expectation.ts';
import { declarationsNamed } from '../names/declaration-index.ts';

/** The list that gives each part of the tuples. The index of `enumerate` has none. */
export function zippedLists(node: ast.Expression | undefined): readonly (ast.Expression | undefined)[] | undefined {
  if (!ast.isCall(node)) return undefined;
  const name = calleeName(node);
  if (name !== 'zip' && name !== 'enumerate') return undefined;
  if (!declarationsNamed(node, name).every(ast.isLetDeclaration)) return undefined;
  const lists = node.args.map(({ value }) => value);
  return name === 'zip' ? lists : [undefined, ...lists];
}
