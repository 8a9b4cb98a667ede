/** Candidates keep their colours and dashes across the runs of one panel. */
import assert from 'node:assert/strict';
import type { ResultsView } from '../../../client/messages.ts';
import { createLookKeeper, type LookKeeper } from '../../../client/webview/kept-looks.ts';
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { reportOf } from '../../runtime/report/report-of.ts';

/** The colour and the dash of each candidate, in the order of the list. */
async function looksIn(keeper: LookKeeper, list: string, experiment = 'e'): Promise<readonly string[]> {
  const report = await reportOf('train quadratic([1, 2]) with m for 5 steps', `vary m = [${list}]`);
  const chart = keeper.keep({ experiment, report } as ResultsView).report?.charts[0] as SeriesChartModel;
  return chart.series.map(({ look }) => `${look?.colour} ${look?.pattern}`);
}

describe('the looks of candidates in a panel', () => {
  it('stay if another candidate is inserted, edited, removed and added again', async () => {
    const keeper = createLookKeeper(undefined);
    assert.deepEqual(await looksIn(keeper, 'adam(0.1), momentum(0.1)'), ['0 0', '1 1']);
    assert.deepEqual(await looksIn(keeper, 'sgd(0.1), adam(0.1), momentum(0.1)'), ['2 2', '0 0', '1 1']);
    assert.deepEqual(await looksIn(keeper, 'sgd(0.2), lion(0.1), momentum(0.1)'), ['2 2', '3 3', '1 1']);
    assert.deepEqual(await looksIn(keeper, 'momentum(0.1), adam(0.3)'), ['1 1', '0 0']);
  });

  it('differ for two values of one method, and survive a hidden panel', async () => {
    const keeper = createLookKeeper(undefined);
    await looksIn(keeper, 'adam(0.1), sgd(0.1)');
    const restored = createLookKeeper(JSON.parse(JSON.stringify(keeper.state())));
    assert.deepEqual(await looksIn(restored, 'sgd(0.3), sgd(0.1), adam(0.1)'), ['2 2', '1 1', '0 0']);
  });

  it('follow the file again in another experiment', async () => {
    const keeper = createLookKeeper(undefined);
    await looksIn(keeper, 'adam(0.1), sgd(0.1)');
    assert.deepEqual(await looksIn(keeper, 'sgd(0.1), adam(0.1)', 'other'), ['0 0', '1 1']);
  });
});
