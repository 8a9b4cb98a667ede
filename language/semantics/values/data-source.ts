/** Finds the call that reads the file of a data set, so that a finding and its fixes apply there. */
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { descriptorOfCall, paramOfArgument } from '../expectation.ts';
import { wholeModel } from '../names/visible-declarations.ts';
import { type Origin, type OriginOptions, originsOf } from './origins.ts';

/** Ends a cycle of declarations. */
const MAX_DEPTH = 8;

/** `node` is a data set, or a problem with one. `undefined` unless there is exactly one such call, in the same file. */
export function dataSourceOf(
  node: ast.Expression,
  catalog: Catalog,
  items?: OriginOptions['items'],
): ast.Call | undefined {
  const sourcesOf = (start: Origin, depth: number): readonly ast.Call[] =>
    originsOf(start, { items }).flatMap((origin) => {
      const call = origin.node;
      const descriptor = ast.isCall(call) && descriptorOfCall(call, catalog);
      if (!descriptor || !ast.isCall(call) || depth > MAX_DEPTH) return [];
      return call.args.flatMap((argument) => {
        const param = paramOfArgument(descriptor, call, argument)?.param;
        if (param?.kind === 'file') return [call];
        const hasData = param?.of === 'dataset' || param?.of === 'problem';
        return hasData ? sourcesOf({ ...origin, node: argument.value }, depth + 1) : [];
      });
    });
  const [source, ...others] = new Set(sourcesOf({ node }, 0));
  return source && others.length === 0 && wholeModel(source) === wholeModel(node) ? source : undefined;
}
