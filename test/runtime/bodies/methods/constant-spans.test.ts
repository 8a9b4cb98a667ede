/** A call with constant arguments is computed once, and every other call each time. */
import assert from 'node:assert/strict';
import { FUNCTIONS } from '../../../../runtime/base/expr/functions.ts';
import { createExperimentRun } from '../../../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { experimentOf } from '../../training/loop/run-text.ts';
import { trainEach } from './run-file.ts';

const SUMS = `fn inlined(n: real) {
  require n < 200 "too long"
  let total = 0
  for k in 1 .. n { total = total + ceil(k) }
  return total
}
fn called(n: real) {
  require n < 200 "too long"
  let total = 0
  let k = 0
  while k < n {
    k = k + 1
    total = total + ceil(k)
  }
  return total
}`;

/** Counts the calls of `ceil` in a run. */
async function countCalls(line: string, declarations: string): Promise<number> {
  const experiment = await experimentOf(line, `${SUMS}\n${declarations}`);
  const ceil = FUNCTIONS.find(({ name }) => name === 'ceil')!;
  const { apply } = ceil;
  let count = 0;
  const counting = (x: number): number => {
    count++;
    return apply(x);
  };
  Object.assign(ceil, { apply: counting });
  try {
    assert.equal(createExperimentRun(experiment, builtinCatalog).recordAt(0).type, 'summary');
  } finally {
    Object.assign(ceil, { apply });
  }
  return count;
}

/** What three steps add to the weight of each of two workers. */
async function changesOf(statements: string): Promise<readonly number[]> {
  const method = `${SUMS}\noptimizer own(n: count = 100) {\nx = x + 0 * gradientAt(x)\n${statements}\n}`;
  const [{ rows }] = await trainEach(method, 'train quadratic([1]) with rule across workers(2) for 3 steps', ['own']);
  return rows.map(([x]) => x - 1);
}

describe('constant calls in a body', () => {
  for (const fn of ['inlined', 'called']) {
    it(`take no work in further steps in \`${fn}\``, async () => {
      const bodies = `optimizer own(n: count) { if worker > 0 { x = x - gradientAt(x) / (step + ${fn}(n + dimension)) } }
        problem bowl(n: count) {
          state w = 1 + zeros(1)
          loss = sum(w ^ 2) / ${fn}(n)
        }`;
      const countFor = (nSteps: number) =>
        countCalls(`train bowl(99) with own(99) across workers(3) for ${nSteps} steps`, bodies);
      const few = await countFor(10);
      assert.ok(few >= 199);
      assert.ok((await countFor(30)) <= few);
    });

    it(`follow the worker, the step and loops in \`${fn}\``, async () => {
      assert.deepEqual(await changesOf(`if step >= worker { x = x + ${fn}(n + worker) + ${fn}(n) }`), [
        6 * 5050,
        2 * (5151 + 5050),
      ]);
      assert.equal((await changesOf(`x = x + ${fn}(n + step)`))[0], 5050 + 5151 + 5253);
      assert.equal((await changesOf(`for k in 0 .. 1 { x = x + ${fn}(n + k) }`))[0], 3 * (5050 + 5151));
    });

    it(`fail only when \`${fn}\` is reached`, async () => {
      assert.equal((await changesOf(`if sum(x) > 9 { x = x + ${fn}(2 * n) }`))[0], 0);
      await assert.rejects(changesOf(`x = x + 1\nif sum(x) > 3 { x = x + ${fn}(2 * n) }`), /too long/);
    });
  }

  it('start each step with the declared values', async () => {
    const statements =
      'let items = [k for k in 1 .. 3]\nlet v = zeros(1)\nitems[step] = 10\nv[0] = v[0] + step\nx = x + sum(items) + v';
    assert.equal((await changesOf(statements))[0], 15 + 14 + 13 + 3);
  });

  it('can be nested in a constant loop', async () => {
    const value = 'sum([inlined(n) + inlined(k) for k in 1 .. 4])';
    assert.equal((await changesOf(`x = x + ${value}`))[1], 3 * (4 * 5050 + 20));
    const problem = `${SUMS}\nproblem own(n: count) {\nstate w = zeros(1)\nloss = sum(w) * ${value}\n}`;
    const [{ rows }] = await trainEach(problem, 'train rule with sgd(1) for 3 steps', ['own(100)']);
    assert.equal(rows[0][0], -3 * (4 * 5050 + 20));
  });

  it('draw new random numbers in each step', async () => {
    const statements =
      'let drawn = sum([random() for k in 1 .. 2])\nstate first = drawn\nx = x + (if first == drawn then 1 else 0)';
    assert.deepEqual(await changesOf(statements), [1, 1]);
  });
});
