import assert from 'node:assert/strict';
import { type Chart, type Experiment, PLAN_VERSION } from '../../../../runtime/api/plan.ts';
import type { RunRecord } from '../../../../runtime/api/run.ts';
import { startRun } from '../../../../runtime/host/process/start-run.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { atFixture, bundle, fixture } from '../../../bundles.ts';
import { experiment, kind, literal, name, numbersAxis } from '../../operations/sample-experiment.ts';

const chart = (mode: number): Chart => ({
  kind: 'crookedChart',
  title: 'T',
  args: {
    y: { is: 'figure', figure: { expr: name('crookedMetric'), label: 'crookedMetric', unit: 's' } },
    mode: { is: 'value', value: mode },
  },
});

const subject = (charts: readonly Chart[], mode = 0): Experiment => {
  const plain = experiment({ axes: [numbersAxis('n', [1, 2])], charts });
  return {
    ...plain,
    metrics: [...plain.metrics, { name: 'crookedMetric', unit: 's' }],
    derived: [
      {
        name: 'crookedMetric',
        unit: 's',
        kind: kind('metric', 'crookedMetric', 'crookedMetric', { mode: literal(mode) }),
      },
    ],
  };
};

async function run(whole: Experiment, callSeconds?: number): Promise<RunRecord[]> {
  const records: RunRecord[] = [];
  const plan = { version: PLAN_VERSION, experiments: [whole] } as const;
  await startRun(
    { plan, experiment: whole.name, plugins: [fixture('crooked.mjs')], callSeconds },
    { runnerPath: bundle('runner.cjs'), execArgv: [], onRecord: (record) => records.push(record) },
  );
  return records;
}

describe('metrics and charts of plugins', () => {
  // Builds bundles and starts processes.

  it('are computed in the run, and can be read like built-in ones', async () => {
    const whole = subject([chart(0)]);
    const records = await run(whole);
    const { rows, charts } = createReport(whole, records);
    const times = rows.map(({ time }) => time as number);
    assert.deepEqual(
      rows.map(({ crookedMetric }) => crookedMetric),
      times.map((time) => 2 * time),
    );
    assert.ok(charts[0].kind === 'line');
    assert.deepEqual(
      charts[0].series[0].points.map(({ y }) => y),
      times.map((time) => 2 * time),
    );
    // During the run, a chart shows the error.
    const [early] = createReport(whole, records.slice(0, 2)).charts;
    assert.ok(early.kind === 'line' && /drawn when the run has ended$/.test(early.note ?? ''));
  });

  it('that fail do not affect others, and are named in the message', async () => {
    const whole = subject([1, 3, 4, 5, 6, 0].map(chart));
    const records = await run(whole);
    assert.equal(records.at(-1)?.type, 'end');
    const said = records.flatMap((record) => (record.type === 'chart' ? [record.message] : []));
    const at = 'plugin `./crooked.mjs`: `build` of `crookedChart`:';
    assert.equal(said[0], `${at} threw: no picture ${atFixture('crooked.mjs', 14)}`);
    assert.match(said[1] ?? '', new RegExp(`^${at} expected`));
    assert.match(said[2] ?? '', /expected .* in `series\.0\.points\.0\.y`, found NaN/);
    assert.match(said[3] ?? '', /expected .*`kind`/);
    assert.match(said[4] ?? '', /expected at most 200000 points, found 300000/);
    assert.equal(said[5], undefined);
    assert.equal(createReport(whole, records).failures.length, 0);
  });

  it('that never end are stopped, and the results stay', async () => {
    const whole = subject([chart(2)]);
    const records = await run(whole, 1);
    assert.equal(records.at(-1)?.type, 'end');
    assert.match(records.find((record) => record.type === 'chart')?.message ?? '', /took longer than 1 s/);
    assert.equal(createReport(whole, records).failures.length, 0);
  });

  it('fail their points if a metric fails', async () => {
    const failures = async (mode: number) =>
      createReport(subject([], mode), await run(subject([], mode))).failures.map(({ code, message }) => [
        code,
        message,
      ]);
    const at = 'plugin `./crooked.mjs`: `measure` of `crookedMetric`:';
    assert.deepEqual(
      await failures(1),
      Array(2).fill(['run/plugin', `${at} threw: no picture ${atFixture('crooked.mjs', 14)}`]),
    );
    const expected = `${at} expected a number, or null where there is none, found NaN`;
    assert.deepEqual(await failures(3), Array(2).fill(['run/plugin', expected]));
  });
});
