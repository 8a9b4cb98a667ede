import assert from 'node:assert/strict';
import type { ResultsView } from '../../../client/messages.ts';
import { createEarlierRun, withEarlier } from '../../../client/webview/earlier-run.ts';
import type { ChartModel, ChartSeries, ExperimentReport } from '../../../runtime/api/report.ts';

const chart = (y: number, label = 'time'): ChartModel => ({
  kind: 'line',
  title: '',
  x: { label: 'n', unit: '', scale: 'linear' },
  y: { label, unit: '', scale: 'linear' },
  series: ['a', 'b'].map((name, i) => ({ name, points: [{ x: 1, y: i === 0 ? 1 : y }] })),
});
const view = (state: ResultsView['state'], model?: ChartModel): ResultsView => ({
  experiment: 'e',
  file: 'e',
  state,
  problem: null,
  report: model ? ({ charts: [model], progress: { done: 4, total: 4 } } as unknown as ExperimentReport) : null,
  earlier: false,
});
const rolesOf = ([model]: readonly ChartModel[]) =>
  model.kind === 'heatmap' ? [] : model.series.map(({ role, points }) => [role, points[0].y]);

describe('the previous run in a chart', () => {
  it('is drawn with the current run if their values differ', () => {
    const run = createEarlierRun();
    assert.equal(rolesOf(run.beside(view('done', chart(2)))).length, 2);
    run.beside(view('running'));
    assert.deepEqual(rolesOf(run.beside(view('done', chart(3)))), [
      [undefined, 1],
      [undefined, 3],
      ['earlier', 2],
    ]);
  });

  it('stays the one before the first step while a number is stepped', () => {
    const run = createEarlierRun();
    const live = (state: ResultsView['state'], model?: ChartModel) => ({ ...view(state, model), isLive: true });
    run.beside(view('done', chart(2)));
    assert.deepEqual(rolesOf(run.beside(live('done', chart(3)))).at(-1), ['earlier', 2]);
    run.beside(live('running'));
    assert.deepEqual(rolesOf(run.beside(live('done', chart(4)))).at(-1), ['earlier', 2]);
    run.beside(view('running'));
    assert.deepEqual(rolesOf(run.beside(view('done', chart(5)))).at(-1), ['earlier', 4]);
  });

  it('ends where it diverges beyond the current curves', () => {
    const points = [1, 3, 10, 1e9, 1e17].map((y, x) => ({ x, y }));
    const drawn = withEarlier(chart(2), {
      ...chart(2),
      series: [{ name: 'a', points, endsEarly: true }],
    } as ChartModel);
    assert.ok(drawn.kind === 'line');
    assert.deepEqual(drawn.series.at(-1)?.points, points.slice(0, 2));
  });

  it('stays if a rerun changes nothing', () => {
    const run = createEarlierRun();
    for (const y of [2, 3]) for (const next of [view('done', chart(y)), view('running')]) run.beside(next);
    assert.deepEqual(rolesOf(run.beside(view('done', chart(3)))).at(-1), ['earlier', 2]);
  });

  it('has the colours of series with the same name, or with the same place if they were renamed', () => {
    const named = (names: readonly string[], y: number) => {
      const series = names.map((name, i) => ({ name, points: [{ x: 1, y: y + i }] }));
      return { ...chart(0), series } as ChartModel;
    };
    const both = withEarlier(named(['a', 'adam(0.09)', 'c'], 1), named(['a', 'adam(0.05)', 'c'], 5));
    const like = (both as { series: readonly ChartSeries[] }).series.slice(3).map((one) => one.like);
    assert.deepEqual(like, [0, 1, 2]);
    const one = withEarlier(named(['a', 'adam(0.09)'], 1), named(['a', 'adam(0.05)'], 1));
    assert.equal((one as { series: readonly ChartSeries[] }).series[2].like, 1);
  });

  it('is not drawn if the chart has other axes or the same values', () => {
    for (const next of [chart(2), chart(3, 'loss')]) {
      const run = createEarlierRun();
      run.beside(view('done', chart(2)));
      run.beside(view('running'));
      assert.equal(rolesOf(run.beside(view('done', next))).length, 2);
    }
  });
});
