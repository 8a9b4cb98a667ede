/** Writes a random computation into each place that has an evaluator of its own, and predicts the column `got`. */
import type { RandomStream } from '../../runtime/api/random.ts';
import { type Features, randomDeclarations } from './declarations.ts';
import { expression } from './expressions.ts';
import { declare } from './scope.ts';
import { block, braced, checksum } from './statements.ts';
import { bind, floorMod } from './terms.ts';

export interface Place extends Features {
  readonly hasStatements?: boolean;
  /** The name of the input; `p` by default. */
  readonly input?: string;
  /** The statements and the result read the input. The result is an integer from 1 to `MODULUS`. */
  write(result: string, statements: string): readonly string[];
  /** The column in each row, from the result for each input; by default one row for the input 2. */
  predict?(resultAt: (input: number) => number): readonly number[];
}

const MODULUS = 97;
const TRAIN = 'train quadratic([1]) with';

const experiment = (...lines: readonly string[]): string => `experiment e ${braced(...lines)}`;

export const PLACES: Readonly<Record<string, Place>> = {
  'a constant': {
    write: (result) => [
      'let p = 2',
      `let found = ${result}`,
      experiment(`${TRAIN} sgd(0.1) for 1 steps`, 'let got = found * steps'),
    ],
  },
  'an argument that reads an axis': {
    write: (result) => [experiment(`${TRAIN} sgd(0.1) for ${result} steps`, 'vary p = [1, 2]', 'let got = steps')],
    predict: (resultAt) => [resultAt(1), resultAt(2)],
  },
  'a column': {
    write: (result) => [experiment(`${TRAIN} sgd(0.1) for 2 steps`, 'let p = steps', `let got = ${result}`)],
  },
  'a function of a metric': {
    hasStatements: true,
    write: (result, statements) => [
      `fn found(p: real) ${braced(statements, `return ${result}`)}`,
      experiment(`${TRAIN} sgd(0.1) for i steps`, 'vary i = [1, 2]', 'let got = found(steps)'),
    ],
    predict: (resultAt) => [resultAt(1), resultAt(2)],
  },
  'a function that is evaluated at every step': {
    hasStatements: true,
    write: (result, statements) => [
      `fn found(p: real) ${braced(statements, `return ${result}`)}`,
      experiment(`${TRAIN} sgd(0.5) for 2 steps`, 'let got = max(found(8 * distance), over: step)'),
    ],
    predict: (resultAt) => [Math.max(...[8, 4, 2].map(resultAt))],
  },
  'a topology': {
    hasStatements: true,
    write: (result, statements) => [
      `topology pair(p: count) ${braced(statements, 'node u[2]', `link u[0] <-> u[1] (bandwidth: 1 GB/s / ${result}, latency: 0 s)`)}`,
      experiment('allreduce 1 GB on pair(2) using ring', 'let got = time / 1 s'),
    ],
  },
  'an algorithm': {
    input: 'n',
    hasStatements: true,
    write: (result, statements) => [
      `algorithm repeated ${braced(statements, 'step { reduce 0 from 1 to 0 }', `for q in 0 ..< ${result} { step { copy 0 from q mod 2 to 1 - q mod 2 } }`)}`,
      experiment(
        'allreduce 1 GB on fullyConnected(2, bandwidth: 1 GB/s, latency: 0 s) using repeated',
        'let got = time / 1 s - 1',
      ),
    ],
  },
  'an optimizer': {
    hasStatements: true,
    isMethod: true,
    write: (result, statements) => [
      `optimizer rule ${braced('let p = step + 1', statements, `x = x + ${result} + 0 * gradient`)}`,
      experiment('train quadratic([1, 1, 1]) with rule for 2 steps', 'let got = distance / sqrt(3) - 1'),
    ],
    predict: (resultAt) => [resultAt(1) + resultAt(2)],
  },
  'an optimizer on several workers': {
    hasStatements: true,
    isMethod: true,
    write: (result, statements) => [
      `optimizer rule ${braced('let p = worker + step', statements, 'x = x - 0.1 * average(gradientAt(x))', `measure got = ${result}`)}`,
      experiment(`${TRAIN} rule across workers(3) for 2 steps`),
    ],
    predict: (resultAt) => [(resultAt(1) + resultAt(2) + resultAt(3)) / 3],
  },
  'the gradient of a problem': {
    hasStatements: true,
    isMethod: true,
    write: (result, statements) => [
      `problem slope(p: real) ${braced('state w = [1]', statements, `loss = ${result} * sum(w)`)}`,
      experiment('train slope(2) with sgd(0.001) for 1 steps', 'let got = gradientNorm'),
    ],
  },
};

export function randomProgram(random: RandomStream, place: Place) {
  const { main, imported, scope, constants } = randomDeclarations(random, place);
  const inputName = place.input ?? 'p';
  const withInput = declare(scope, inputName, 'number');
  const statements = place.hasStatements ? block(withInput) : undefined;
  const result = statements ? checksum(statements.after) : expression('number', withInput, 4);

  function resultAt(input: number): number {
    const start = bind(constants, inputName, input);
    return floorMod(result.value(statements?.value(start) ?? start), MODULUS) + 1;
  }

  return {
    main: [main, ...place.write(`(${result.text} mod ${MODULUS} + 1)`, statements?.text ?? '')].join('\n'),
    imported,
    expected: place.predict?.(resultAt) ?? [resultAt(2)],
  };
}
