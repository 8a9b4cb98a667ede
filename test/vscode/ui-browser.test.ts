/**
 * The extension in the extension host of a browser, as on vscode.dev, where server and runs are web workers.
 * code-server has this extension host too, so nothing has to be downloaded.
 */
import type { FrameLocator, Page } from 'playwright-core';
import type { Workbench } from './harness/drive-workbench.ts';
import { beginScenario } from './harness/scenario.ts';

describe('the extension in a browser', () => {
  let page: Page;
  let workbench: Workbench;

  before(async () => {
    ({ page, workbench } = await beginScenario({
      examples: ['getting-started.syncline', 'plugins'],
      settings: { 'remote.extensionKind': { 'syncline.syncline': ['web'] } },
      width: 1280,
      height: 800,
    }));
  });

  afterEach(async function () {
    if (this.currentTest?.state === 'failed') await workbench.shoot('browser-failure');
  });

  const panel = (): FrameLocator =>
    page.frameLocator('iframe.webview.ready:visible').frameLocator('iframe#active-frame');
  const lens = (text: string) => page.locator('.codelens-decoration a', { hasText: text }).first();

  it('runs an experiment, and shows its chart and its claims', async () => {
    await workbench.openFile('getting-started.syncline');
    await lens('Run (7 points)').click();
    await panel().locator('.badge[data-state=done]').waitFor();
    await panel().locator('.sentence', { hasText: '7 points, 3 of 3 claims hold' }).waitFor();
    await panel().getByRole('heading', { name: 'Ring all-reduce' }).waitFor();
    await workbench.shoot('browser-1-results');
  });

  it('draws the network', async () => {
    await lens('Network').click();
    await panel().getByText('8 ranks, 8 cables of 25 GB/s each way').waitFor();
  });

  it('marks a mistake, and says that plugins are not loaded', async () => {
    await workbench.openFile('moebius.syncline');
    await page.locator('.squiggly-error').first().waitFor();
    await workbench.command('Problems: Focus on Problems View');
    await page.getByText('plugins are not loaded in a browser').first().waitFor();
    await workbench.shoot('browser-2-plugins');
  });
});
