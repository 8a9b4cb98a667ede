/** Selects among kinds of the same name where the place expects no category: `ring` is a topology and an algorithm. */

import { AstUtils } from 'langium';
import type { AnyDescriptor, Catalog, Param } from '../../../runtime/api/descriptor.ts';
import { isRequired } from '../../../runtime/api/statement-kinds.ts';
import { parseQuantity } from '../../../runtime/base/units/quantity.ts';
import * as ast from '../../generated/ast.ts';
import { paramOfArgument } from '../expectation.ts';
import { fits, numberOf, PURE_NUMBER } from '../types.ts';

/** The first kind that fits the call, otherwise the first that has its named arguments, otherwise the first. */
export function kindByArguments(
  name: string,
  call: ast.Call | undefined,
  { kinds }: Catalog,
): AnyDescriptor | undefined {
  const called = kinds.filter((kind) => kind.name === name);
  if (called.length < 2) return called[0];
  const table = call && dataSetInTraining(call, called);
  if (table) return table;
  const named = called.filter((kind) => takes(kind, call?.args.map((argument) => argument.name) ?? []));
  return named.find((kind) => call && fitsCall(kind, call)) ?? named[0] ?? called[0];
}

/** In the arguments of a problem, `fromCsv` means the data set even where none is expected. */
export function dataSetInTraining(call: ast.Call, kinds: readonly AnyDescriptor[]): AnyDescriptor | undefined {
  const isTraining = AstUtils.hasContainerOfType(
    call,
    (node) => ast.isTrain(node) || (ast.isKindDeclaration(node) && node.category === 'problem'),
  );
  return isTraining && ast.isArgument(call.$container)
    ? kinds.find(({ category }) => category === 'dataset')
    : undefined;
}

/** Whether every argument has a parameter, with the right unit if it is a number, and no parameter is missing. */
function fitsCall(kind: AnyDescriptor, call: ast.Call): boolean {
  const given = call.args.map((argument) => {
    const match = paramOfArgument(kind, call, argument);
    const quantity = ast.isQuantity(argument.value) ? parseQuantity(argument.value.text ?? '') : undefined;
    const type = quantity ? numberOf(quantity.unit.dimension) : ast.isNumberLiteral(argument.value) && PURE_NUMBER;
    return match && (!type || fits(type, match.item)) ? match.name : undefined;
  });
  const isMissing = ([name, param]: [string, Param]): boolean => isRequired(param) && !given.includes(name);
  return !given.includes(undefined) && !Object.entries(kind.params).some(isMissing);
}

/** Whether it has the named arguments, or needs none if none are given. */
function takes({ params }: AnyDescriptor, names: readonly (string | undefined)[]): boolean {
  if (names.length === 0) return Object.values(params).every((param) => param.default !== undefined || param.optional);
  return names.every((name) => name === undefined || Object.hasOwn(params, name));
}
