/** Plants shapes in the records of a sweep, and reads them from its report. */
import assert from 'node:assert/strict';
import type { ReportTrend } from '../../../../runtime/api/comparison.ts';
import type { ExperimentReport } from '../../../../runtime/api/report.ts';
import type { RunRecord } from '../../../../runtime/api/run.ts';
import { readReport } from '../../../../runtime/base/records/report-schema.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { seededStream } from '../../../seeded.ts';
import { IS_EXHAUSTIVE } from '../../../size.ts';
import { runOf } from '../report-of.ts';

type Curve = (x: number) => number;

const UNSORTED: readonly number[] = [8, 1, 64, 2, 32, 4, 16];

/** The returned function replaces the final losses. `k` is a setting, and the loss is random. */
async function createSweep(positions: readonly number[], nSeeds: number): Promise<(curve: Curve) => ExperimentReport> {
  const { experiment, records } = await runOf(
    'train quadratic([1], noise: 0.01) with sgd(k / 100) for 1 steps',
    `vary k = [${positions}]`,
    `repeat ${nSeeds}`,
  );
  return (curve) => {
    const planted = records.map((record): RunRecord => {
      if (record.type !== 'summary') return record;
      return { ...record, course: undefined, metrics: { steps: 1, diverged: 0, loss: curve(Number(record.axes.k)) } };
    });
    return createReport(experiment, planted);
  };
}

function summaryOf(trend: ReportTrend | undefined): string {
  if (!trend) return 'none';
  const { shape, exponent, flatUpTo, flatFrom, extremum, proportionalFrom, proportionalUpTo } = trend;
  const points = [flatUpTo, flatFrom, extremum, proportionalFrom, proportionalUpTo];
  return [shape, exponent, ...points.map((point) => point?.x)].filter(Boolean).join(' ');
}

const valley: Curve = (x) => x / 8 + 8 / x;

const SHAPES: Readonly<Record<string, Curve>> = {
  'plateau 8': (x) => Math.max(1, 8 / x),
  'plateau 2': (x) => Math.min(x, 2),
  'plateau 4 8': (x) => (x < 8 ? 1 : 3),
  'onset 8': (x) => Math.max(1, x / 8),
  'proportional 1': (x) => x,
  'proportional 2': (x) => x ** 2,
  'proportional -0.5': (x) => x ** -0.5,
  'proportional -1 8': (x) => (x <= 8 ? 8 / x : (8 / x) ** 0.4),
  linear: (x) => 1 + x,
  logarithmic: (x) => 5 + Math.log2(x),
  'optimum 8': valley,
  // Its upper end follows 1/sqrt(x) for a while.
  plain: (x) => x ** -0.75 + 0.04,
  none: (x) => x ** 0.1 + (Math.log2(x) % 2),
};

describe('a shape that is planted in records', () => {
  for (const [expected, curve] of Object.entries(SHAPES)) {
    it(`is found at any scale, with and without noise: ${expected}`, async () => {
      const random = seededStream('planted shapes');
      const reportWith = await createSweep(UNSORTED, 5);
      for (const noise of [0, 0.001, 0.001]) {
        const scale = 10 ** (3 * random.normal());
        const report = reportWith((x) => scale * curve(x) * Math.exp(noise * random.normal()));
        assert.equal(summaryOf(report.comparison?.trend), expected);
        assert.equal(JSON.stringify(readReport(report)?.comparison), JSON.stringify(report.comparison));
      }
    });
  }

  it('is found, or else weakened, with 3 % of noise', async () => {
    const random = seededStream('planted shapes');
    const reportWith = await createSweep(UNSORTED, 5);
    const found = Object.entries(SHAPES).flatMap(([expected, curve]) =>
      Array.from({ length: 50 }, () => {
        const summary = summaryOf(reportWith((x) => curve(x) * Math.exp(0.03 * random.normal())).comparison?.trend);
        return summary === expected ? 'found' : ['plain', 'none'].includes(summary) ? 'weakened' : 'other';
      }),
    );
    const shareOf = (result: string): number => found.filter((one) => one === result).length / found.length;
    assert.ok(shareOf('found') >= 0.75 && shareOf('other') <= 0.08, `${shareOf('found')} and ${shareOf('other')}`);
  });

  it('is no optimum with one seed', async () => {
    const { answer, comparison } = (await createSweep(UNSORTED, 1))(valley);
    assert.equal(summaryOf(comparison?.trend), 'turn 8');
    assert.match(answer?.text ?? '', /is lowest at `k = 8`.*\(one seed\)/);
  });

  it('is no plateau because the last steps of the axis are small', async () => {
    const reportWith = await createSweep([1, 4, 16, 60, 62, 64], 2);
    assert.equal(summaryOf(reportWith((x) => x ** -0.7).comparison?.trend), 'plain');
  });

  for (const nPoints of IS_EXHAUSTIVE ? [3, 4, 5, 7, 12] : [3, 5]) {
    it(`is found in at most 8 % of the sweeps of pure noise, with ${nPoints} points and five seeds`, async () => {
      const nTrials = IS_EXHAUSTIVE ? 2000 : 300;
      const random = seededStream('planted shapes');
      const positions = Array.from({ length: nPoints }, (_, i) => i + 1);
      const reportWith = await createSweep(positions, 5);
      let nShapes = 0;
      for (let trial = 0; trial < nTrials; trial++) {
        const noise = [0.02, 0.2, 1][trial % 3];
        if (reportWith(() => Math.exp(noise * random.normal())).comparison?.trend) nShapes++;
      }
      assert.ok(nShapes <= 0.08 * nTrials, `${nShapes} of ${nTrials}`);
    });
  }
});
