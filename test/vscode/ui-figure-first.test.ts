/** In a small window, the results panel shows its first plot without scrolling, and folds the details. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import type { FrameLocator } from 'playwright-core';
import { IN_SMALL_WINDOW } from './harness/plain-panel.ts';
import { beginScenario, type Scenario } from './harness/scenario.ts';

const SEARCH = `experiment tuned {
  train quadratic([1, 4]) with sgd(lr) for 10 steps
  search lr = [0.05, 0.1, 0.3]
  minimize loss
}`;

const ONE_SEED = `experiment lucky {
  train quadratic([1, 4], noise: 1) with sgd(lr) for 100 steps
  vary lr = [0.05, 0.3]
  expect loss[lr: 0.05] < loss[lr: 0.3]
}`;

describe('the results in a window of 1100 x 720', () => {
  let scenario: Scenario;
  let panel: FrameLocator;
  const fold = (title: string) => panel.locator('.fold > summary', { hasText: title });
  const reaches = (state: string) => panel.locator(`.badge[data-state=${state}]`).waitFor();

  before(async () => {
    // Other settings load a new window, without the views that earlier scenarios have opened.
    const settings = { 'workbench.colorTheme': 'Light Modern' };
    scenario = await beginScenario({ settings, width: 1100, height: 720 });
    writeFileSync(path.join(scenario.workspace.folder, 'tuned.syncline'), SEARCH);
    writeFileSync(path.join(scenario.workspace.folder, 'lucky.syncline'), ONE_SEED);
    panel = scenario.page.frameLocator('iframe.webview.ready:visible').frameLocator('iframe#active-frame');
  });

  it('offer to write `repeat 5` and run it, if they rest on one random seed', async () => {
    const { page, workbench } = scenario;
    await workbench.openFile('lucky.syncline');
    await page.locator('.codelens-decoration a', { hasText: /Run/ }).first().click();
    const offer = panel.getByRole('button', { name: 'run 5 seeds' });
    await offer.waitFor();
    assert.match(await panel.locator('.claim .detail').innerText(), /one random seed/);
    await workbench.shoot('one-seed');
    assert.ok((await panel.locator('.status').boundingBox())!.height < 30, 'the status has one line');
    await offer.click();
    await panel.locator('.claim .detail', { hasText: 'over 5 seeds' }).waitFor();
    await reaches('done');
    assert.equal(await offer.count(), 0);
    await page.locator('.view-line', { hasText: /repeat\s5/ }).click();
    await workbench.shoot('five-seeds');
    await workbench.command('File: Revert File');
  });

  it('have the room that the tests in a plain page assume', async () => {
    const [width, height] = await panel.locator('body').evaluate(() => [innerWidth, innerHeight]);
    assert.ok(width >= IN_SMALL_WINDOW.width && height >= IN_SMALL_WINDOW.height, `${width} x ${height}`);
  });

  it('keep a fold open during the next run, and while the panel is hidden', async () => {
    const { page, workbench } = scenario;
    await workbench.command('View: Close All Editors');
    await workbench.openFile('tuned.syncline');
    await page.locator('.codelens-decoration a', { hasText: /Run/ }).first().click();
    await reaches('done');
    const note = panel.locator('.fold table').first();
    await fold('Search details').click();
    await note.waitFor();
    // A run of cached points can end between two polls, so the page records the update.
    const badge = panel.locator('.badge');
    await badge.evaluate((node) => {
      new MutationObserver(() => node.classList.add('is-updated')).observe(node, { attributeFilter: ['data-state'] });
    });
    await panel.getByRole('button', { name: 'Run again' }).click();
    await panel.locator('.badge.is-updated').waitFor();
    await reaches('done');
    await note.waitFor();
    await workbench.focusTab('results');
    await workbench.openFile('lucky.syncline');
    await page.locator('iframe.webview.ready:visible').waitFor({ state: 'hidden' });
    await workbench.focusTab('results');
    await note.waitFor();
    assert.equal(await panel.locator('.fold[open]').count(), 1);
  });
});
