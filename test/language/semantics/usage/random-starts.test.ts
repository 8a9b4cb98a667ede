/** Whether the workers share the random start of a written problem. */
import assert from 'node:assert/strict';
import { withTables } from '../../../runtime/plugins/with-tables.ts';

const { issuesOf, runsOf } = withTables({});

const CONSENSUS = `let weight = exp(-lossAt(x))
  x = x - 0.1 * (x - average(weight * x) / average(weight)) * (1 + normal())`;
/** Stays where it starts. */
const RESTING = 'x = x + 0 * normal() * average(lossAt(x))';
const START = 'state w = 6 * uniform(2) - 3';

const textOf = (body: string, start = START, { workers = 4, loss = 'sum(w ^ 2)', method = 'search' } = {}): string =>
  `problem bowl {\n${start}\nloss = ${loss}\n}\noptimizer search {\n${body}\n}
  experiment e { train bowl with ${method} across workers(${workers}) for 1 steps\nmeasure particles }`;
const errorsOf = async (text: string) => (await issuesOf(text)).filter(({ severity }) => severity === 'error');
const rowsOf = async (text: string) => (await runsOf(text))[0].particles?.rows ?? [];
const nDifferent = (values: readonly unknown[]): number => new Set(values.map(String)).size;

describe('the random start of a problem', () => {
  const ON_DATA = { loss: 'sum((w - mean(labels(iris, batch: 4))) ^ 2)' };
  const SWARMS = {
    'consensus-based optimization': textOf(CONSENSUS),
    'the same on samples': textOf(CONSENSUS, START, ON_DATA),
    'a swarm with its positions in a state': textOf(`state p = x\nstate v = normal()\np = p + v
      x = ofWorker(gather(p), argmin(gather(lossAt(p)), over: workers))`),
    'a swarm without noise': textOf('x = x + 0.2 * (average(x, weight: exp(-lossAt(x))) - x)'),
    'a random search': textOf('let y = x + normal()\nif lossAt(y) < lossAt(x) { x = y }'),
    'a draw in a `let`': textOf(CONSENSUS, 'let z = normal(2)\nstate w = 2 * z'),
    'a state beside one with `shared: false`': textOf(
      'x = x - gradientAt(x)',
      'state w = normal(2)\nstate b = normal(1, shared: false)',
    ),
    'several draws in a state': textOf(CONSENSUS, 'state w = normal(2) * random() + uniform(2, shared: true)'),
  };
  for (const [name, text] of Object.entries(SWARMS))
    it(`is an error with two working fixes for ${name}`, async () => {
      const [{ code, fixes = [] }, ...others] = await errorsOf(text);
      assert.deepEqual([code, fixes.length, others], ['problem/common-start', 2, []]);
      for (const { replacement } of fixes)
        assert.equal((await runsOf(text.replace(text.split('\n')[1], replacement))).length, 1);
    });

  it('is drawn for each worker with the first fix, and once with the second', async () => {
    const [{ fixes = [] }] = await errorsOf(textOf(RESTING));
    const [own, shared] = [
      await rowsOf(textOf(RESTING, fixes[0].replacement)),
      await rowsOf(textOf(RESTING, fixes[1].replacement)),
    ];
    assert.equal(nDifferent(own), 4);
    assert.ok(own.flat().every((value) => Math.abs(Number(value)) < 3));
    const [alone] = await rowsOf(textOf(RESTING, START, { workers: 1 }));
    assert.deepEqual(shared, [alone, alone, alone, alone]);
  });

  it('can be shared in one state, and not in another', async () => {
    const rows = await rowsOf(textOf(RESTING, 'state w = normal(1, shared: false)\nstate b = normal(1, shared: true)'));
    assert.deepEqual(
      [0, 1].map((k) => nDifferent(rows.map((row) => row[k]))),
      [4, 1],
    );
  });

  const ESTIMATE = 'let z = normal()\nlet g = (lossAt(x + z) - lossAt(x - z)) * z';
  const ORDINARY = {
    'one worker': textOf(CONSENSUS, START, { workers: 1 }),
    'a fixed start': textOf(CONSENSUS, 'state w = [1, 2]'),
    'local gradient steps': textOf('x = x - 0.1 * gradientAt(x)\nif step mod 2 == 1 { x = average(x) }'),
    'evolution strategies': textOf(`${ESTIMATE}\nx = x - 0.1 * average(g)`),
    'local steps with estimated gradients': textOf(
      `${ESTIMATE}\nx = x - g\nif step mod 2 == 1 { x = average(x) }`,
      START,
      ON_DATA,
    ),
    'a swarm that draws in step 0': textOf(`if step == 0 { x = 6 * uniform() - 3 }\n${CONSENSUS}`),
    'a swarm that spreads in step 0': textOf(`if step == 0 { x = x + normal() }\n${CONSENSUS}`),
    'a swarm with random states': textOf('state p = uniform()\np = p + normal() * average(lossAt(p))\nx = p'),
  };
  for (const [name, text] of Object.entries(ORDINARY))
    it(`needs no \`shared\` for ${name}`, async () => assert.deepEqual(await errorsOf(text), []));

  it('with `shared: false` is refused by built-in optimizers with a model on each worker', async () => {
    const codesWith = async (method: string) =>
      (
        await errorsOf(
          textOf(RESTING, 'state w = normal(2, shared: false)', { method }).replace('measure particles', ''),
        )
      ).map(({ code }) => code);
    assert.deepEqual(await codesWith('localSgd(sgd(0.1), period: 2)'), ['problem/common-start']);
    assert.deepEqual(await codesWith('sgd(0.1)'), []);
  });
});
