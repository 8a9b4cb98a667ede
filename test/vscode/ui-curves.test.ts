/** The curves of a sweep of trainings in the results panel, in a plain page. */
import assert from 'node:assert/strict';
import { openPlainPanel, type PlainPanel } from './harness/plain-panel.ts';
import { until } from './harness/until.ts';

const study = (latency: string, charts = ''): string => `experiment methods {
  vary (method, comp) = [(sgd(0.5), uncompressed), (localSgd(0.5, period: 8), uncompressed), (sgd(0.5), topK(10%))]
  train softmaxRegression(iris, batch: 8) with method
    across workers(4, compressor: comp, errorFeedback: true, computeTime: 50 ms, gradient: 10 MB)
    on switched(4, bandwidth: 100 Mbps, latency: ${latency}) using ring for 60 steps
  ${charts}
}`;

describe('the curves of a sweep', () => {
  let host: PlainPanel;
  const first = () => host.panel.locator('.charts > .chart').first();

  before(async () => {
    host = await openPlainPanel();
    await host.run(study('20 ms'));
  });

  it('has the other metrics below the first chart, which follow its legend', async () => {
    const small = host.panel.locator('.charts > .chart + .other-curves');
    assert.deepEqual(
      await host.panel
        .locator('.answer-table tbody th')
        .allTextContents()
        .then((names) => names.sort()),
      ['localSgd', 'sgd, uncompressed', 'topK'],
    );
    assert.ok((await small.locator('.axis-title.above').allTextContents()).includes('test accuracy'));
    await host.shoot('other-curves');
    const picture = () =>
      small
        .locator('.plot canvas')
        .first()
        .evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
    const whole = await picture();
    const key = host.panel.locator('.answer-table .legend-item').first();
    await key.click();
    await until('the small chart hides the series', async () => (await picture()) !== whole);
    await key.click();
  });

  it('switches to final values, and writes that into the file', async () => {
    await first().getByRole('button', { name: 'Choose axes, series and scales' }).click();
    await first().getByLabel('Lines show').selectOption('final');
    await first().getByText('Marks are the final values').waitFor();
    await host.shoot('final-values');
    await first().getByRole('button', { name: 'Write into the file' }).click();
    await host.hasLine(/chart line\(x: wallClock, y: loss, draw: final\)/);
    assert.deepEqual(await host.problems(), []);
  });

  it('names the candidates alike in curves and bars', async () => {
    const charts = 'chart line(x: wallClock, y: [accuracy, testAccuracy])\nchart bar(x: method, y: wallClock)';
    host = await openPlainPanel();
    await host.run(study('200 ms', charts));
    await host.run(study('2 ms', charts));
    const ofBars = await host.panel.locator('.charts > .chart').last().locator('.legend-item').allTextContents();
    assert.deepEqual(ofBars, ['sgd, uncompressed', 'localSgd', 'topK', 'earlier run']);
    await host.shoot('candidates');
  });
});
