/** Attacks with bodies, and aggregators on lists of vectors. */
import assert from 'node:assert/strict';
import { analyze, fullText } from '../../../language/marks.ts';
import { assertNear, assertSameWeights, trainEach } from './run-file.ts';

/** At the start, worker v has the gradient [-v, -v^2]. */
const PROBLEM = `problem centres {
  state x = zeros(2)
  loss = sum((x - vector([worker, worker ^ 2])) ^ 2) / 2
}`;

const run = (declarations: string, settings: string, rules: string[], steps = 1) =>
  trainEach(
    `${PROBLEM}\n${declarations}`,
    `train centres with sgd(1) across workers(8, ${settings}) for ${steps} steps`,
    rules,
  );

describe('attacks with bodies', () => {
  const ATTACKED = 'corrupted: 25%, attack: rule';

  it('mimic: corrupted workers copy an honest one', async () => {
    const [{ rows }] = await run('attack mimic(target: count = 7) { result = ofWorker(all, target) }', ATTACKED, [
      'mimic',
    ]);
    assertNear(rows[0][0], (7 + 7 + 2 + 3 + 4 + 5 + 6 + 7) / 8, 'the mean');
  });

  it('equal the built-in attacks', async () => {
    const declarations = 'attack flipped { result = -3 * v }\nattack opposed { result = -0.5 * mean(honest) }';
    const [flipped, bitFlip, opposed, innerProduct] = await run(
      declarations,
      ATTACKED,
      ['flipped', 'bitFlip(3)', 'opposed', 'innerProduct(0.5)'],
      3,
    );
    assertSameWeights(flipped, bitFlip);
    assertSameWeights(opposed, innerProduct);
  });

  it('each corrupted worker has its own number and states, and sees the vectors from before the attack', async () => {
    const declarations = `attack counting {
      state total = 0
      total  = total + worker + corrupted
      result = if step == 0 then v else total + ofWorker(all, 0)
    }`;
    const [{ rows }] = await run(declarations, ATTACKED, ['counting'], 2);
    // After one step x is the mean 3.5, so the honest gradients are 3.5 - v.
    assertNear(rows[0][0], 3.5 - (4 + 3.5 + (6 + 3.5) + (6 * 3.5 - 27)) / 8, 'the second step');
  });

  it('`attack` is still a name', async () => {
    const text = `optimizer o(lr: positive) {
        let attack = lr
        attack = attack / 2
        x = x - attack * gradient
      }
      experiment attack { train quadratic([1]) with o(0.1) for 2 steps }
      experiment e {
        train quadratic([1]) with sgd(0.1) across workers(4, corrupted: 25%, attack: attack, aggregator: median) for 2 steps
        vary attack = [signFlip, bitFlip]
      }`;
    assert.deepEqual((await analyze(text)).issues.map(fullText), []);
    assert.deepEqual(
      (await analyze('let attack = 2\nlet twice = 2 * attack\nlet more = attack')).issues.map(fullText),
      [],
    );
  });
});

describe('lists of vectors in the place of gathered vectors', () => {
  const PAIRS = 'let pairs = [(ofWorker(all, 2 * b) + ofWorker(all, 2 * b + 1)) / 2 for b in 0 ..< 3]';

  it('bucketing gives an aggregator fewer vectors than there are workers', async () => {
    const declarations = `aggregator counted { result = mean(all, over: workers) * workers }
      aggregator bucketed(inner: aggregator) { ${PAIRS}\n result = inner(pairs) }
      aggregator stacked { ${PAIRS}\n result = median(vector(pairs), over: workers) }
      aggregator ordered { ${PAIRS}\n result = sorted(pairs)[1] }`;
    const found = await run(declarations, 'aggregator: rule', [
      'bucketed(median)',
      'stacked',
      'ordered',
      'bucketed(counted)',
    ]);
    assert.deepEqual(
      found.map(({ rows }) => rows[0]),
      [
        [2.5, 6.5],
        [2.5, 6.5],
        [2.5, 6.5],
        [7.5, 27.5],
      ],
    );
  });

  it('an empty list is an error', async () => {
    const declarations = 'aggregator none(inner: aggregator) { result = inner([ofWorker(all, k) for k in 0 ..< 0]) }';
    await assert.rejects(run(declarations, 'aggregator: rule', ['none(median)']), /needs at least one vector/);
  });
});
