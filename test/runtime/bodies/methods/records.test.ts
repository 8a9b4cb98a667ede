/** What the records of functions and words state, against what they compute. */
import assert from 'node:assert/strict';
import { FUNCTIONS } from '../../../../runtime/base/expr/functions.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { byComponent } from '../../../../runtime/bodies/methods/loops/by-component.ts';
import { applied, type Formula } from '../../../../runtime/bodies/methods/loops/formula.ts';
import { CONSTANTS, derivativeOf } from '../../../../runtime/bodies/methods/problems/derivatives.ts';
import { createTensor, type Tensor, tensorOn } from '../../../../runtime/bodies/methods/tensor.ts';
import { type Host, outlineOfCall, shapeOf, type Word } from '../../../../runtime/bodies/methods/words/word.ts';
import { WORDS } from '../../../../runtime/bodies/methods/words/words.ts';
import { cyclic } from '../../../../runtime/plugins/groups/cyclic.ts';

const H = 1e-6;
const assertClose = (found: number, expected: number, where: string): void =>
  assert.ok(Math.abs(found - expected) <= 1e-6 * (1 + Math.abs(expected)), `${where}: ${found}, not ${expected}`);

describe('derivatives equal finite differences', () => {
  const POINTS = [
    [0.3, 0.7, 1.9],
    [1.3, 0.4, 2.2],
    [2.7, 0.6, 1.1],
    [-0.8, 1.7, 3.1],
  ];
  const counts = [
    ...FUNCTIONS.filter(({ ofList }) => !ofList).map(
      ({ name, params }) => [name, params.at(-1)?.isVariadic ? 3 : params.length] as const,
    ),
    ...['+', '-', '*', '/', '^', 'mod', 'div', '<'].map((name) => [name, 2] as const),
    ...['square', 'negated'].map((name) => [name, 1] as const),
  ];
  const valueAt = (formula: Formula, point: readonly number[]): number => {
    const out = createTensor();
    byComponent(formula)(
      out,
      point.map((x) => tensorOn(Float64Array.of(x))),
      Float64Array.from(CONSTANTS),
    );
    return out.data[0];
  };
  for (const [name, count] of counts) {
    it(`for ${name}`, () => {
      const formula = applied(name, ...Array.from({ length: count }, (_, vector) => ({ vector })));
      const inDomain = POINTS.map((all) => all.slice(0, count)).filter(
        (point) => point[0] > 0 || Number.isFinite(valueAt(formula, point)),
      );
      for (const point of inDomain) {
        for (const k of point.keys()) {
          const moved = (by: number) => valueAt(formula, point.with(k, point[k] + by));
          const derivative = derivativeOf(formula, k, 0);
          assertClose(
            derivative ? valueAt(derivative, point) : 0,
            (moved(H) - moved(-H)) / (2 * H),
            `${k} at ${point}`,
          );
        }
      }
    });
  }
});

describe('words of methods', () => {
  const host: Host = {
    nWorkers: 4,
    dimension: 10,
    layers: [{ name: 'x', offset: 0, rows: 5, columns: 2 }],
    stream: (purpose) => createStream(0, 0, purpose),
    step: 0,
    part: { rows: 5, columns: 2, index: 0 },
  };
  const matrix = (rows: number, columns: number): Tensor =>
    tensorOn(
      Float64Array.from({ length: rows * columns }, (_, i) => Math.sin((i + 1) ** 2)),
      rows,
      columns,
    );
  const OPERANDS = [
    () => matrix(3, 3),
    () => matrix(4, 3),
    () => matrix(2, 4),
    () => tensorOn(Float64Array.of(1, 0, 1)),
  ];
  const OTHER_ARGUMENTS: Readonly<Record<string, unknown>> = {
    numbers: [1, 2, 3],
    boolean: false,
    group: { descriptor: cyclic, values: { order: 3 }, label: 'cyclic(3)' },
  };
  const call = (word: Word, args: readonly unknown[]) =>
    word.start?.({ host, worker: 0, isOwn: true })(...(args as never[]));
  /** The others need a training, a data set or a kind, or take indices or lists. */
  const alone = WORDS.filter(
    ({ name, start, params, in: bodies = ['problem'] }) =>
      start &&
      bodies.includes('problem') &&
      !/^call |component$|^item$/.test(name) &&
      params.every(({ takes, isGathered }) => takes !== 'dataset' && !isGathered),
  );
  /** The arguments with which a word runs. */
  const casesOf = (word: Word) =>
    OPERANDS.flatMap((operand) => {
      const args = word.params.map(({ takes }) => (takes === 'vector' ? operand() : (OTHER_ARGUMENTS[takes] ?? 2)));
      try {
        return [{ args, result: call(word, args) as Tensor | number }];
      } catch {
        return [];
      }
    });

  for (const word of alone) {
    it(`${word.name} states the shape of its result${word.back ? ' and its derivative' : ''}`, () => {
      const cases = casesOf(word);
      assert.ok(cases.length > 0);
      for (const { args, result } of cases) {
        const outline = outlineOfCall(word, args, host);
        if (typeof result === 'object') assert.deepEqual(shapeOf(outline), shapeOf(result));
        else if (outline !== undefined) assert.equal(outline, result);
      }
      // The last operand has equal components, where a maximum has no derivative.
      for (const { args } of word.back ? cases.slice(0, 3) : []) checkDerivative(word, args);
    });
  }

  /** Compares the gradient of a weighted sum of the result. */
  function checkDerivative(word: Word, args: readonly unknown[]): void {
    const result = (): Tensor => {
      const found = call(word, args) as Tensor | number;
      return typeof found === 'number' ? tensorOn(Float64Array.of(found)) : found;
    };
    const weights = result().data.map((_, i) => Math.cos(i));
    const sum = (): number => result().data.reduce((total, value, i) => total + value * weights[i], 0);
    const vectors = args.map((arg, k) => (word.params[k].takes === 'vector' ? (arg as Tensor).data : undefined));
    const gradients = vectors.map((data) => data && new Float64Array(data.length));
    word.back?.(weights, args as never, gradients, result());
    for (const [k, data] of vectors.entries()) {
      for (let i = 0; data && i < data.length; i++) {
        const before = data[i];
        const [above, below] = [H, -H, 0].map((by) => {
          data[i] = before + by;
          return sum();
        });
        assertClose(gradients[k]?.[i] ?? Number.NaN, (above - below) / (2 * H), `component ${i} of argument ${k}`);
      }
    }
  }
});
