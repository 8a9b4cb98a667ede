/** What 0.8.0 (3551823b) added keeps working: explanations, lockstep calls, coded sentences, and filters of metrics. */

import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { bundle } from '../bundles.ts';
import { inFolder } from '../cli/call-cli.ts';
import { contains, hasAll, hasTexts, matches, released } from './compare.ts';

const { folder, printed, inProject } = released('3551823b');

type ExplainedPoint = Awaited<ReturnType<typeof import('syncline').explain>>['points'][number];

const TRUNK = { from: 'top[0]', to: 'top[1]' };

/** `bytes` cross the cable between the racks in each direction, at 1 GB/s. Changes, links and cables have any order. */
function blamesTrunk(point: ExplainedPoint, bytes: number, messagesPerStep: number): void {
  const time = bytes / 1e9;
  matches(point, { topology: 'racks', engine: 'flow', time, idleLinks: { length: 0 }, cables: { length: 5 } });
  const cause = point.changes.find(({ kind, isCause }) => kind === 'bandwidth' && isCause);
  matches(cause, { time: time / 2, gain: 0.5, cables: { length: 1 } });
  hasAll(['label', 'text', 'lowerBound', 'untried', 'nSimulations', 'selection'], Object.keys({ ...point, ...cause }));
  assert.ok(cause && 'cables' in cause);
  const cable = point.cables[cause.cables[0]];
  matches(cable, { ...TRUNK, vertices: [4, 5], bandwidth: 1e9, latency: 0, links: { length: 2 }, source: { line: 5 } });
  const link = point.limitingLinks.find(({ from, to }) => from === TRUNK.from && to === TRUNK.to);
  matches(link, { lanes: 1, idleLanes: 0, bytes, utilization: 1, messagesPerStep, isEveryStep: true });
}

const reportOf = async (file: string, experiment: string): Promise<ExperimentReport> =>
  JSON.parse(await printed(0, 'run', file, experiment, '--format', 'json'));

/** After the three steps of the stored sweep. */
const lossAt = (lr: number): number => (1 - lr) ** 6 / 2;

describe('compatibility with version 0.8.0', () => {
  for (const file of ['order.syncline', 'functions.syncline'])
    it(`${file}: its claims hold`, () => printed(0, 'test', file));

  it('`syncline explain` keeps its options and fields', async () => {
    const options = ['--point', '0', '--point', '1', '--set', 'size=8 MB', '--seed', '3', '--format', 'json'];
    const { experiment, comparison, points } = JSON.parse(
      await printed(0, 'explain', 'explained.syncline', 'race', ...options),
    );
    assert.deepEqual([experiment, typeof comparison], ['race', 'string']);
    matches(points[0], { point: 0, axes: { alg: 'ring' }, algorithm: 'ring', seed: 3, nSteps: 6 });
    blamesTrunk(points[0], 12e6, 1);
  });

  it('the library explains a point, and reports its progress', async () => {
    bundle('runner.cjs');
    const { explain } = await import('syncline');
    let nCalls = 0;
    const options = { experiment: 'race', point: 1, onProgress: () => nCalls++ };
    const { points } = await explain(`${folder}/explained.syncline`, options);
    matches(points[0], { point: 1, axes: { alg: 'direct' }, algorithm: 'direct', seed: 0, nSteps: 2 });
    blamesTrunk(points[0], 8e6, 4);
    assert.ok(nCalls > 0);
  });

  it('sentences and notes have codes and data', async () => {
    const { answer } = await reportOf('order.syncline', 'barrier');
    const sentence = answer?.sentences?.find(({ code }) => code === 'time/result');
    matches(sentence, { role: 'answer', data: { shortest: 0.018, longest: 0.018 } });
    assert.ok(sentence && answer?.text.includes(sentence.text));
    const { notes, structuredNotes } = await reportOf('functions.syncline', 'units');
    const note = structuredNotes?.find(({ code }) => code === 'data/samples');
    assert.ok(note && notes?.includes(note.text));
  });

  it('components from one function have distinct labels, and captions keep their formulas', async () => {
    matches(await reportOf('functions.syncline', 'calls'), {
      rows: [{ rule: 'sgd(lr: 0.5)' }, { rule: 'sgd(lr: 0.25)' }],
    });
    hasTexts(
      await printed(0, 'run', 'functions.syncline', 'calls', '--format', 'latex'),
      'ownCaption $\\frac{\\eta}{2}$ \\& more',
    );
  });

  it('a check waits for a slow plugin within `pluginTimeoutSeconds`', () =>
    inFolder({}, async ({ call, path }) => {
      cpSync(`${folder}/plugin`, path, { recursive: true });
      await call(['trust', '.']);
      const { code, stdout, stderr } = await call(['check', 'slow.syncline']);
      assert.equal(code, 0, stdout + stderr);
    }));

  it('a plan marks the lines that draw curves', async () => {
    const { plan } = JSON.parse(await printed(0, 'plan', 'project/study.syncline'));
    contains(plan.experiments, [{ name: 'sweep', charts: [{ kind: 'line', drawsCurves: true }] }], 'experiments');
  });

  it('stored runs can be filtered and sorted by metrics', () =>
    inProject('results', async ({ json }) => {
      const metrics = { loss: lossAt(0.1), square: 2 * lossAt(0.1) };
      const point = { axes: { lr: 0.1 }, nSeeds: 1, settings: { 'optimizer.lr': 0.1 }, metrics };
      const filtered = await json('runs', '--filter', 'loss>0.1 metrics.wallClock<=6000ms', '--metrics', 'square');
      matches(filtered, { length: 1, 0: { name: 'sweep', fileLabel: 'study.syncline', point } });
      assert.deepEqual(await json('runs', '--filter', 'loss>0.1 lr=0.5'), []);
      const sorted = [{ name: 'sweep', point: { axes: { lr: 0.5 } } }, { name: 'local' }, { name: 'timed' }];
      matches(await json('runs', '--sort', 'loss', '--reverse'), sorted);
    }));

  it('stored results keep their columns, claims, labels, curves over rounds and sentences', () =>
    inProject('results', async ({ json }) => {
      const sweep = (await json('runs', 'show', 'sweep')) as ExperimentReport;
      const rows = [0.1, 0.5].map((lr) => ({ lr, loss: lossAt(lr), square: 2 * lossAt(lr) }));
      matches(sweep, { rows, expectations: [{ passed: true }] });
      hasTexts(JSON.stringify(sweep.charts), 'ownSlow', 'ownFast');
      matches(await json('runs', 'show', 'timed'), { rows: [{ time: 0.006 }] });
      const points = [0, 1, 2, 3].map((x) => ({ x, y: 0.5 ** (4 * x) / 2 }));
      const byRound = { rows: [{ steps: 6 }], charts: [{ series: [{ points }] }] };
      matches(await json('report', 'out/local.jsonl'), byRound);
      const sentences = [{ code: 'training/last-values', role: 'answer', data: { metric: 'loss', value: 0.5 ** 13 } }];
      contains(await json('report', 'out/local.json'), { ...byRound, answer: { sentences } }, 'saved');
    }));
});
