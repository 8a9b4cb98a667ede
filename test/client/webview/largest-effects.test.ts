import assert from 'node:assert/strict';
import { largestEffects, ratioText } from '../../../client/webview/largest-effects.ts';
import type { ExperimentReport } from '../../../runtime/api/report.ts';

const report = (times: readonly (number | null)[], charts: readonly object[] = []) =>
  ({
    axes: [{ name: 'n', unit: '' }],
    metrics: [
      { name: 'time', unit: 's' },
      { name: 'steps', unit: '' },
    ],
    rows: times.map((time, i) => ({ n: i + 1, time, steps: i === 0 ? 5 : Number(time) * 100 })),
    charts,
  }) as unknown as ExperimentReport;

const told = (before: ExperimentReport, after: ExperimentReport) =>
  largestEffects(before, after).map((effect) => `${effect.place}: ${effect.figure} ${ratioText(effect)}`);

describe('the figures that differ between two runs', () => {
  const charts = [{ kind: 'line', y: { label: 'time' } }];

  it('are those of the charts, the largest ratio first, up or down', () => {
    const [before, after] = [report([1, 2, 4, 3], charts), report([1.1, 0.5, 4, null], charts)];
    assert.deepEqual(told(before, after), ['n = 2: time 0.25 ×', 'n = 1: time 1.1 ×']);
  });

  it('include those of a value that has replaced another', () => {
    const before = report([1, 2], charts);
    const after = { ...before, rows: [before.rows[0], { n: 7, time: 1 }] };
    assert.deepEqual(told(before, after), ['n = 7 (before: n = 2): time 0.5 ×']);
  });

  it('are all without a chart, at the points that both runs have', () => {
    assert.deepEqual(told(report([1, 0]), report([1, 2, 3])), ['n = 2: time –', 'n = 2: steps –']);
    assert.deepEqual(told(report([1, 2]), report([1, 2])), []);
  });
});
