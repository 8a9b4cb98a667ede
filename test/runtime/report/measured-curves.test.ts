/** The points of a line against the values that its runs have at every step. */
import assert from 'node:assert/strict';
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { reportsOfText } from '../../language/semantics/functions/reports-of-text.ts';
import { sampleGenerated } from '../../size.ts';

async function drawn(training: string, ...lines: string[]) {
  const [report] = await reportsOfText(
    `experiment e {\n train quadratic([1]) with ${training}\n${lines.join('\n')}\n}`,
  );
  const chart = report.charts[0] as SeriesChartModel;
  return { report, chart, points: chart.series.findLast(({ role }) => !role)!.points };
}

function assertClose(found: unknown, expected: unknown): void {
  assert.ok(Math.abs(Number(found) - Number(expected)) <= 1e-5 * Number(expected), `${found} is not ${expected}`);
}

const UNEVEN = 'sgd(0.02) across workers(2, computeTime: lognormal(1 s, sigma: 1.5))';
const OVER_TIME = 'chart line(x: wallClock, y: loss)';

describe('a line under a budget', () => {
  for (const [training, end] of [
    [`${UNEVEN} for 1000 s`, 1000],
    [`${UNEVEN} until loss < 1e-4 within 10 h`, undefined],
    // A rare, long step passes positions that seemed far away.
    ['sgd(0.001) across workers(1, computeTime: 1 s, timeToFailure: 1500 s, restart: 300 s) for 4000 s', 4000],
  ] as const) {
    for (const trace of ['measure trace(every: 25)', '']) {
      it(`has the values of its seeds: ${training} ${trace}`, async () => {
        const { points, chart } = await drawn(
          training,
          'repeat 3',
          trace,
          !trace ? OVER_TIME : 'chart line(x: wallClock / 1 s, y: loss)',
        );
        // A history has rounded the times of its own steps.
        const checked = points.filter(({ x }) => Number.isInteger(Number(x) * 1024));
        const stride = Math.ceil(checked.length / 50);
        const claims = sampleGenerated(checked, { reduced: stride, complete: stride }).map(
          ({ x, y }) => `expect loss[wallClock: ${x} s] == ${y} within 0.001%`,
        );
        await drawn(training, 'repeat 3', ...claims);
        assert.ok(checked.length >= 25);
        assert.equal(chart.incomplete, undefined);
        if (end) assert.equal(points.at(-1)?.x, end);
      });
    }
  }

  it('leaves the steps of extremes unchanged', async () => {
    const lines = ['measure trace(every: 25)', 'let nearest = argmin(abs(steps - 40), over: step)', OVER_TIME];
    const { report, points } = await drawn('sgd(0.02) across workers(2, computeTime: 1 s) for 100 s', ...lines);
    assert.deepEqual([report.rows[0].nearest, points.length], [50, 101]);
  });

  for (const trace of ['measure trace', 'measure trace(every: 30)', '']) {
    it(`reads both runs of a ratio at the same time: ${trace}`, async () => {
      const lines = ['vary t = [1 s, 3 s]', trace, 'chart line(x: wallClock, y: loss / loss[t: 1 s], series: t)'];
      const { points } = await drawn('sgd(0.01) across workers(2, computeTime: t) for 500 s', ...lines);
      assert.equal(points.at(-1)?.x, 500);
      for (const { x, y } of points) assertClose(y, 0.99 ** (2 * (Math.floor(Number(x) / 3) - Math.floor(Number(x)))));
    });
  }
});

describe('interpolated values', () => {
  for (const [every, isRough] of [
    [50, true],
    [2, false],
  ] as const) {
    it(`get ${isRough ? 'a' : 'no'} note with a sample every ${every} steps`, async () => {
      const lines = ['repeat 3', `measure trace(every: ${every})`, OVER_TIME];
      const { chart } = await drawn(`${UNEVEN} for 150 steps`, ...lines);
      assert.equal(/interpolated/.test(chart.incomplete ?? ''), isRough);
    });
  }
});
