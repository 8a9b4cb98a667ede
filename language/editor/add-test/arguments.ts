/** Chooses the arguments with which a test calls a method. */
import type { Category, Param, ParamKind } from '../../../runtime/api/descriptor.ts';
import type { TestedCategory, TestedMethod, TestedParam } from './tested-method.ts';

/** Source texts by parameter; `undefined` leaves the default. */
export type Arguments = Readonly<Record<string, string | undefined>>;

/** The learning rate in comparisons with a built-in kind. */
export const COMPARISON_RATE = '0.1';

/** The default period of a method can be longer than the test. */
const SHORT_PERIOD = '4';

const GUESSES: Readonly<Partial<Record<ParamKind | Category, string>>> = {
  count: '4',
  real: '0.1',
  positive: '1',
  fraction: '25%',
  boolean: 'true',
  optimizer: 'sgd(0.7)',
  compressor: 'topK(50%)',
  aggregator: 'median',
  schedule: 'warmup(4)',
};

export function guessFor({ kind, of, list }: Param, category: TestedCategory): string | undefined {
  if (list) return undefined;
  // An aggregator's count is usually a number of faulty workers, and the test has one.
  return category === 'aggregator' && kind === 'count' ? '1' : GUESSES[of ?? kind];
}

const isScalar = ({ kind, list }: Param): boolean => !list && ['positive', 'real', 'fraction'].includes(kind);

/** The learning rate, or the inner optimizer that has it. */
export function rateParamOf({ category, params }: TestedMethod): TestedParam | undefined {
  if (category !== 'optimizer') return undefined;
  const named = (pattern: RegExp) => params.find((param) => isScalar(param) && pattern.test(param.name));
  return (
    named(/^((local|inner|client)_?)?(lr|learning_?rate|step_?size)$/i) ??
    params.find(({ of, list }) => of === 'optimizer' && !list) ??
    named(/^(eta|rate)$/) ??
    named(/^(gamma|alpha)$/)
  );
}

export const rateArgument = ({ of }: Param, rate: string): string => (of ? `sgd(${rate})` : rate);

export const isWeightDecay = (param: TestedParam): boolean =>
  isScalar(param) && /^(weight_?decay|wd)$/i.test(param.name);

/** Required parameters get their argument in the file, or else a guess. */
export function argumentsOf(method: TestedMethod, rate: string): Arguments {
  const rateParam = rateParamOf(method);
  function argumentOf(param: TestedParam): string | undefined {
    if (param === rateParam) return rateArgument(param, rate);
    if (param.isPeriod) return SHORT_PERIOD;
    return param.default === undefined ? (param.used ?? guessFor(param, method.category)) : undefined;
  }
  return Object.fromEntries(method.params.map((param) => [param.name, argumentOf(param)]));
}

/** The required parameters for which neither the file nor their role gives a value. */
export const openParams = (method: TestedMethod): readonly TestedParam[] =>
  method.params.filter(
    (param) => param.default === undefined && !param.used && !param.isPeriod && param !== rateParamOf(method),
  );

export function callOf(name: string, args: Arguments): string {
  const given = Object.entries(args).flatMap(([param, value]) => (value === undefined ? [] : `${param}: ${value}`));
  return given.length > 0 ? `${name}(${given.join(', ')})` : name;
}
