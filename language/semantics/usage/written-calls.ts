/** Finds the calls in the text from which a kind at a point of an experiment can come. */
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { KindReview } from '../../../runtime/bodies/review-kind.ts';
import * as ast from '../../generated/ast.ts';
import { kindNamed } from '../bodies/declared-kinds.ts';
import { calleeName, descriptorOfCall, paramOfArgument } from '../expectation.ts';
import { calledAxis } from '../lines/axis-items.ts';
import { type Origin, originsOf } from '../values/origins.ts';
import type { Pick } from '../values/picks.ts';

export interface WrittenCall extends Origin {
  readonly node: ast.Call;
}

/** The calls of a kind that an expression can stand for. Of conditionals and lists, it returns all alternatives. */
export function writtenCalls(
  start: Origin,
  { name, category }: KindReview,
  pick: Pick,
  catalog: Catalog,
): readonly WrittenCall[] {
  return originsOf(start, { category, items: pick.nodes }).filter(
    (one): one is WrittenCall =>
      ast.isCall(one.node) && (calleeName(one.node) === name || calledAxis(one.node, catalog) !== undefined),
  );
}

/** The arguments of a call of the kind `name`, each with the name of its parameter. */
export function argumentsOf(call: ast.Call, name: string, catalog: Catalog) {
  const first = descriptorOfCall(call, catalog);
  // The kinds of a called axis can have their parameters in different positions.
  const descriptor = first && first.name !== name ? kindNamed(call, name, first.category, catalog) : first;
  return call.args.flatMap((argument) => {
    const match = descriptor && paramOfArgument(descriptor, call, argument);
    return match ? [{ argument, name: match.name, param: match.param }] : [];
  });
}
