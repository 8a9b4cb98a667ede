/** The kinds of the catalog that a written method can be compared with, each called with the method's arguments. */
import type { OfferedReference } from '../../../runtime/api/add-test-request.ts';
import type { AnyDescriptor, Catalog, Param } from '../../../runtime/api/descriptor.ts';
import { argumentFor } from '../../../runtime/bodies/written-heads.ts';
import { argumentsOf, COMPARISON_RATE, callOf, guessFor, rateArgument, rateParamOf } from './arguments.ts';
import type { TestedMethod, TestedParam } from './tested-method.ts';

/** Puts a common kind, such as Adam, before its variants, whose sources are about as similar. */
const COMMON_BONUS = 0.25;

/** The most similar kind comes first. */
export function referencesOf(method: TestedMethod, catalog: Catalog): readonly OfferedReference[] {
  // Two methods draw different random numbers. Only the test of a compressor averages over enough of them.
  if (method.isRandom && method.category !== 'compressor') return [];
  return catalog.kinds
    .filter(({ category }) => category === method.category)
    .map((kind) => ({
      kind,
      score: similarity(method, kind) + (catalog.usualPlace?.(kind) === undefined ? 0 : COMMON_BONUS),
    }))
    .sort((a, b) => b.score - a.score)
    .flatMap(({ kind }) => {
      const call = matchingCall(method, kind);
      return call ? { name: kind.name, summary: kind.summary, call } : [];
    });
}

const wordsIn = (text: string): Set<string> =>
  new Set(text.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '').match(/[a-z]\w*/gi));

/** The overlap of the two names, plus the Jaccard index of the words in the two sources. */
function similarity(method: TestedMethod, kind: AnyDescriptor): number {
  const [short, long] = [method.name, kind.name].map((name) => name.toLowerCase()).sort((a, b) => a.length - b.length);
  const byName = short.length > 2 && long.includes(short) ? short.length / long.length : 0;
  const own = wordsIn(method.source);
  const other = wordsIn(kind.written ?? Object.keys(kind.params).join(' '));
  const nShared = [...own].filter((word) => other.has(word)).length;
  return byName + nShared / (own.size + other.size - nShared);
}

/** Matches parameters by name, and the required ones also by type. `undefined` if one of these has no value. */
function matchingCall(method: TestedMethod, kind: AnyDescriptor): string | undefined {
  const own = argumentsOf(method, COMPARISON_RATE);
  const textOf = (param: TestedParam): string => own[param.name] ?? String(param.default);
  const params = Object.entries<Param>(kind.params);
  const unmatched = method.params.filter(
    (param) => param !== rateParamOf(method) && !Object.hasOwn(kind.params, argumentFor(param.name)),
  );
  const args: Record<string, string | undefined> = {};
  for (const [position, [name, param]] of params.entries()) {
    const namesake = method.params.find((one) => argumentFor(one.name) === name && one.of === param.of);
    if (namesake) {
      const text = param.kind === 'choice' ? textOf(namesake).replaceAll('"', '') : textOf(namesake);
      if (text !== String(param.default)) args[name] = text;
    } else if (
      position === 0 &&
      (param.tuning === 'rate' || param.of === 'optimizer') &&
      kind.category === 'optimizer'
    ) {
      args[name] = rateArgument(param, COMPARISON_RATE);
    } else {
      const isRequired = param.default === undefined && !param.optional;
      const canTake = (one: TestedParam): boolean =>
        one.isPeriod
          ? name === 'period'
          : param.default === undefined && one.kind === param.kind && one.of === param.of;
      const index = unmatched.findIndex(canTake);
      if (index >= 0) args[name] = textOf(unmatched.splice(index, 1)[0]);
      else if (isRequired) args[name] = guessFor(param, method.category);
      if (isRequired && args[name] === undefined) return undefined;
    }
  }
  // A kind can need one of several optional arguments, such as a share or a count.
  const [first] = params;
  if (first?.[1].optional && Object.keys(args).length === 0) args[first[0]] = guessFor(first[1], method.category);
  return callOf(kind.name, args);
}
