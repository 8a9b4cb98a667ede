/** Finds the call that reads the file of a data set, so that a finding and its fixes apply there. */

import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { descriptorOfCall, paramOfArgument } from '../expectation.ts';
import { referredName } from '../names/referred-name.ts';
import { wholeModel } from '../names/visible-declarations.ts';
import { type Origin, type OriginOptions, originsOf } from './origins.ts';

/** Ends a cycle of declarations. */
const MAX_DEPTH = 8;

/** `node` is a data set, or a problem with one. `undefined` unless there is exactly one such call, in the same file. */
export function dataSourceOf(
  node: ast.Expression | ast.KindDeclaration,
  catalog: Catalog,
  items?: OriginOptions['items'],
): ast.Call | undefined {
  const sourcesOf = (start: Origin, depth: number): readonly ast.Call[] =>
    originsOf(start, { items }).flatMap((origin) => {
      const call = origin.node;
      const named = dataNamedBy(call).flatMap((data) =>
        depth > MAX_DEPTH ? [] : sourcesOf({ node: data }, depth + 1),
      );
      const descriptor = ast.isCall(call) && descriptorOfCall(call, catalog);
      if (!descriptor || !ast.isCall(call) || depth > MAX_DEPTH) return named;
      const ofArguments = call.args.flatMap((argument) => {
        const param = paramOfArgument(descriptor, call, argument)?.param;
        if (param?.kind === 'file') return [call];
        const hasData = param?.of === 'dataset' || param?.of === 'problem';
        return hasData ? sourcesOf({ ...origin, node: argument.value }, depth + 1) : [];
      });
      return [...ofArguments, ...named];
    });
  const starts = ast.isKindDeclaration(node) ? dataNamedBy(node) : [node];
  const [source, ...others] = new Set(starts.flatMap((start) => sourcesOf({ node: start }, 0)));
  return source && others.length === 0 && wholeModel(source) === wholeModel(node) ? source : undefined;
}

/** For a written problem or its call: the data sets whose samples its body reads. */
function dataNamedBy(node: ast.Expression | ast.KindDeclaration): readonly ast.Expression[] {
  const name = ast.isCall(node) ? node.callee : node;
  const declaration = ast.isNameReference(name) ? name.target?.ref : name;
  if (!ast.isKindDeclaration(declaration) || declaration.category !== 'problem') return [];
  const calls = nodesIn(declaration).filter(ast.isCall);
  return calls.flatMap(({ callee, args }) => {
    const readsSamples = ast.isNameReference(callee) && ['features', 'labels'].includes(referredName(callee));
    return readsSamples ? ((args.find((one) => one.name === 'data') ?? args[0])?.value ?? []) : [];
  });
}
