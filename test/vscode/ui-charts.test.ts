/**
 * Opens a file from somebody else: nothing runs until the folder is trusted. Then changes the axes of a chart in
 * the file.
 */
import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import * as path from 'node:path';
import type { FrameLocator, Page } from 'playwright-core';
import { comesUp, type Workbench } from './harness/drive-workbench.ts';
import { beginScenario } from './harness/scenario.ts';
import { until } from './harness/until.ts';

const FILE = 'kinds.syncline';
/** In a folder whose configuration names a plugin. */
const USES_PLUGIN = 'moebius.syncline';

describe('charts in the user interface', () => {
  let page: Page;
  let workbench: Workbench;
  let panel: FrameLocator;

  before(async () => {
    const scenario = await beginScenario({
      examples: ['plugins'],
      height: 1100,
      settings: {
        // The page about trust is a tab.
        'workbench.editor.useModal': 'off',
        'security.workspace.trust.enabled': true,
        'security.workspace.trust.startupPrompt': 'never',
        'security.workspace.trust.banner': 'never',
      },
    });
    ({ page, workbench } = scenario);
    copyFileSync(`test/fixtures/panel/${FILE}`, path.join(scenario.workspace.folder, FILE));
    await page.locator('.explorer-folders-view .monaco-list-row', { hasText: FILE }).dblclick();
    panel = page.frameLocator('iframe.webview.ready').frameLocator('iframe#active-frame');
  });

  afterEach(async function () {
    if (this.currentTest?.state === 'failed') await workbench.shoot('charts-failure');
  });

  const lens = () => page.locator('.codelens-decoration a', { hasText: /run/i }).first();

  it('loads no plugin in an untrusted folder, and names the action that would load it', async () => {
    await workbench.openFile(USES_PLUGIN);
    await page.locator('.editor-group-container.active .squiggly-error').first().waitFor();
    await page.keyboard.press('F8');
    const problem = page.locator('.zone-widget .descriptioncontainer', { hasText: 'no topology kind' });
    await problem.filter({ hasText: 'declared by a plugin' }).filter({ hasText: 'trust this workspace' }).waitFor();
    await workbench.shoot('charts-0-plugin');
    await page.keyboard.press('Escape');
    await workbench.focusTab(FILE);
  });

  it('refuses to run in an untrusted folder, with the reason', async () => {
    await lens().click();
    const toast = page.locator('.notification-toast', { hasText: 'Experiments run only in a trusted workspace' });
    await toast.waitFor();
    assert.equal(await page.locator('iframe.webview').count(), 0);
    await workbench.shoot('charts-1-untrusted');
    await toast.getByText('Manage Trust', { exact: true }).click();
    await page.locator('.workspace-trust-editor').getByText('Trust', { exact: true }).first().click();
    await page.locator('.workspace-trust-editor.trusted').waitFor();
    await workbench.focusTab(FILE);
  });

  it('loads the plugin after the folder is trusted', async () => {
    await workbench.focusTab(USES_PLUGIN);
    await page.locator('.editor-group-container.active .squiggly-error').first().waitFor({ state: 'detached' });
    await workbench.focusTab(FILE);
  });

  it('runs an experiment with the plugin after the folder is trusted', async () => {
    await lens().click();
    await panel.locator('.badge[data-state="done"]').waitFor();
    assert.equal(await panel.locator('.chart').count(), 3);
    await page.locator('.statusbar-item', { hasText: 'kinds: 1/1 claims hold' }).waitFor();
    await workbench.shoot('charts-2-heatmap-dark');
  });

  it('a change of the axes is drawn at once, and can be written into the file', async () => {
    const chart = panel.locator('.chart').nth(1);
    await chart.locator('.tool[title^="Choose"]').click();
    await chart.getByLabel('y axis', { exact: true }).selectOption('error');
    await chart.locator('.axis-title.above', { hasText: 'error' }).waitFor();
    await workbench.shoot('charts-4-choice');
    await chart.locator('button', { hasText: 'Write into the file' }).click();
    await page.locator('.view-line', { hasText: 'chart bar(x: mu, y: error, series: tau' }).waitFor();
    const asBefore = page.locator('.view-line', { hasText: 'chart bar(x: mu, y: settled, series: tau' });
    await until('the change is undone', async (nTries) => {
      // The panel that was clicked may take the focus back, and then the keys.
      await workbench.focusTab(FILE);
      await page.keyboard.press('Control+z');
      return comesUp(asBefore, nTries);
    });
    // The form follows the file, unless the change was undone before the panel has drawn it.
    const asWritten = chart.locator('button', { hasText: 'As written' });
    await until('the chart is as written', async () => {
      if (await asWritten.isEnabled()) await asWritten.click({ timeout: 1_000 }).catch(() => {});
      return chart.locator('.axis-title.above', { hasText: 'settled' }).isVisible();
    });
    await workbench.command('File: Save All');
  });
});
