import assert from 'node:assert/strict';
import type { ResultsView, ToPanel } from '../../../client/messages.ts';
import { createViewSender, type ViewSender } from '../../../client/panel/view-sender.ts';
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { withDifference } from '../../../runtime/report/updates/difference.ts';

const viewOf = (nRows: number, state: ResultsView['state'] = 'running'): ResultsView => ({
  ...{ experiment: 'e', file: 'e.syncline', state, problem: null, earlier: false },
  report: { rows: Array.from({ length: nRows }, (_, n) => ({ n })), charts: [] } as unknown as ExperimentReport,
});

describe('the views of a panel', () => {
  let sent: ToPanel[];
  let sender: ViewSender;
  beforeEach(() => {
    sent = [];
    sender = createViewSender('file:///e.syncline', (message) => sent.push(message));
  });

  it('are not sent again if they came with the page', () => {
    const view = viewOf(2);
    sender.show(view);
    sender.loaded(view);
    sender.drawn();
    assert.deepEqual(sent, []);
    sender.show(viewOf(3));
    assert.deepEqual(
      sent.map(({ type }) => type),
      ['change'],
    );
  });

  it('come in small parts, one after the other, if new points lie between the old ones', () => {
    const withPoints = (by: number, state: ResultsView['state']): ResultsView => {
      const points = Array.from({ length: 10_000 / by }, (_, i) => ({ x: i * by, y: Math.sqrt(i * by) }));
      const view = viewOf(1, state);
      return { ...view, report: { ...view.report, charts: [{ series: [{ points }] }] } as unknown as ExperimentReport };
    };
    let view: unknown = withPoints(4, 'running');
    sender.loaded(view as ResultsView);
    sender.drawn();
    sender.show(withPoints(2, 'running'));
    sender.show(withPoints(1, 'done'));
    assert.equal(sent.length, 1);
    const whole: unknown[] = [];
    for (const message of sent) {
      assert.ok(message.type === 'change' && JSON.stringify(message).length < 50_000);
      view = withDifference(view, message.difference);
      if (message.isPart) sender.received();
      else whole.push(view);
    }
    assert.deepEqual(whole, [withPoints(2, 'running'), withPoints(1, 'done')]);
  });

  it('contain 250 more rows of a large sweep each time the panel has drawn the last ones', () => {
    sender.loaded();
    sender.show(viewOf(1300, 'done'));
    assert.equal(sent.length, 1);
    for (let i = 0; i < 8; i++) sender.drawn();
    let view: unknown;
    const nRows = sent.map((message) => {
      if (message.type === 'show') view = message.view;
      else if (message.type === 'change') view = withDifference(view, message.difference);
      return (view as ResultsView).report?.rows.length;
    });
    assert.deepEqual(nRows, [250, 500, 750, 1000, 1250, 1300]);
    assert.deepEqual(view, viewOf(1300, 'done'));
  });
});
