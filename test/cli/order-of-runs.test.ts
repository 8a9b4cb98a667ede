/** Runs that share tables, models and plugins give the same records in any order, and alone in a new process. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { SummaryRecord } from '../../runtime/api/run.ts';
import { decodeRecords } from '../../runtime/base/records/decode.ts';
import { bundle } from '../bundles.ts';
import { inFolder } from './call-cli.ts';

const ROWS = Array.from({ length: 60 }, (_, i) => {
  const [a, b] = [Math.sin(i * i), Math.cos(3 * i)];
  return `${a.toFixed(3)},${b.toFixed(3)},${a + b > 0 ? 'high' : 'low'}`;
});
const TABLE = ['a,b,y', ...ROWS].join('\n');

const DECLARATIONS = `let table = fromCsv("./t.csv", standardized: true)
problem written {
  state w = zeros(2)
  loss = mean((features(table, batch: 8) @ w - labels(table, batch: 8)) ^ 2)
}
problem net = deepNetwork([4], table, batch: 8)
`;

/** Choosing a trial uses the memory of the kernels, between the runs that copy their batches there. */
const EXPERIMENTS: Readonly<Record<string, string>> = {
  searched: `train softmaxRegression(table, batch: 8) with sgd(lr) for 60 steps
    search lr = 0.01 .. 3 log
    minimize loss within 10 runs`,
  softmax: 'train softmaxRegression(table, batch: 8) with sgd(0.5) for 60 steps',
  body: 'train written with adam(0.05) for 60 steps',
  tuned: 'train pretrained(net, sgd(0.3), 20) with sgd(0.1) for 20 steps',
};

/** Its problems change the samples of a built-in problem before they build it: in place, or by replacing the array. */
const PLUGIN = `import { definePlugin, defineProblem, kindOf } from 'syncline/plugin';
const about = (name) => ({ name, summary: 'A test.', doc: 'A test.' });
const wrapping = (name, change) => defineProblem({
  ...about(name),
  params: { inner: kindOf('problem', 'A problem.') },
  examples: [name + '(softmaxRegression(iris))'],
  metrics: [{ name: 'loss', unit: '', fold: 'last', doc: 'The loss.' }],
  facts: ({ inner }) => ({ dimension: inner.descriptor.facts(inner.values).dimension, role: 'minimum' }),
  build({ inner }, setting) {
    const { data } = inner.values;
    change(data.descriptor.build(data.values).train);
    const { dimension, start, gradient, measure } = inner.descriptor.build(inner.values, setting);
    return { dimension, start, gradient, measure: (...args) => ({ loss: measure(...args).loss }) };
  },
});
const double = ({ features }) => features.forEach((value, i) => void (features[i] = 2 * value));
export default definePlugin({
  apiVersion: 1,
  kinds: [
    wrapping('same', () => {}),
    wrapping('doubled', double),
    wrapping('replaced', (train) => void (train.features = train.features.map((value) => 2 * value))),
  ],
});`;

const PROBLEMS = [
  'doubled(softmaxRegression(table, batch: 8))',
  'replaced(softmaxRegression(table, batch: 8))',
  'same(softmaxRegression(table, batch: 8))',
  'doubled(softmaxRegression(prepared(table, samples: 30), batch: 8))',
];

async function summariesOf(text: string, ...flags: readonly string[]): Promise<readonly SummaryRecord[]> {
  let output = '';
  await inFolder({ 't.csv': TABLE, 'p.mjs': PLUGIN, 'a.syncline': DECLARATIONS + text }, async ({ path: cwd }) => {
    const args = [bundle('cli.cjs'), 'run', 'a.syncline', '--fresh', '--jobs', '1', '--format', 'jsonl', ...flags];
    output = (await promisify(execFile)(process.execPath, args, { cwd })).stdout;
  });
  return decodeRecords(output).filter((record) => record.type === 'summary');
}

describe('the order of runs', () => {
  it('changes no record of experiments that share a table and a model', async () => {
    const names = Object.keys(EXPERIMENTS);
    const runAll = (order: readonly string[]) =>
      summariesOf(order.map((name) => `experiment ${name} {\n${EXPERIMENTS[name]}\n}`).join('\n'));
    const [forward, backward] = [await runAll(names), await runAll(names.toReversed())];
    for (const name of names) {
      const alone = await runAll([name]);
      assert.ok(alone.length > 0);
      for (const all of [forward, backward])
        assert.deepEqual(
          all.filter(({ experiment }) => experiment === name),
          alone,
        );
    }
    // Without the search around them, its trials end alike.
    const trials = forward.filter(({ experiment, isFresh }) => experiment === 'searched' && !isFresh);
    const rates = trials.map(({ axes }) => axes.lr).join(', ');
    const swept = await summariesOf(`experiment e { ${EXPERIMENTS.searched.split('\n')[0]}\nvary lr = [${rates}] }`);
    assert.deepEqual(
      swept.map(({ metrics }) => metrics),
      trials.map(({ metrics }) => metrics),
    );
  });

  it('changes no record if a plugin writes into its samples', async () => {
    const runAll = async (problems: readonly string[]) => {
      const text = `experiment e { train p with sgd(0.5) for 30 steps\nvary p = [${problems.join(', ')}] }`;
      const summaries = await summariesOf(text, '--plugin', './p.mjs');
      return summaries.map(({ metrics }) => metrics);
    };
    const alone = [];
    for (const problem of PROBLEMS) alone.push(...(await runAll([problem])));
    assert.deepEqual(await runAll(PROBLEMS), alone);
    assert.deepEqual((await runAll(PROBLEMS.toReversed())).toReversed(), alone);
    // Within its own run, the change counts.
    assert.equal(alone[0].loss, alone[1].loss);
    assert.notEqual(alone[0].loss, alone[2].loss);
  });
});
