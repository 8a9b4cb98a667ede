/** In a small window, the results panel shows its first plot without scrolling, and folds the details. */
import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import type { FrameLocator } from 'playwright-core';
import templates from '../../templates/list.json' with { type: 'json' };
import { beginScenario, type Scenario } from './harness/scenario.ts';

const COMPARISON = 'compare-methods.syncline';
const MANY_WARNINGS = `experiment warned {
  train softmaxRegression(digits, batch: 16, split: dirichlet) with sgd(lr)
    across workers(4, corrupted: 25%, attack: signFlip, aggregator: rule) for 2 steps
  vary rule = [median, trimmedMean(1)]
  search lr = 0.01 .. 0.16 by *4
  maximize testAccuracy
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
    scenario = await beginScenario({ examples: [COMPARISON, 'data'], settings, width: 1100, height: 720 });
    for (const file of templates.flatMap(({ files }) => files))
      cpSync(`templates/${file}`, path.join(scenario.workspace.folder, file));
    writeFileSync(path.join(scenario.workspace.folder, 'warned.syncline'), MANY_WARNINGS);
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

  for (const file of [...templates.map(({ files }) => files[0]), COMPARISON]) {
    it(`show the whole first plot of ${file}`, async () => {
      const { page, workbench } = scenario;
      await workbench.command('View: Close All Editors');
      await workbench.openFile(file);
      // Its experiment is below the first screen.
      if (file === COMPARISON)
        await page
          .locator('.editor-instance :is(.native-edit-context, textarea.inputarea)')
          .first()
          .press('Control+End');
      await page.locator('.codelens-decoration a', { hasText: /Run/ }).first().click();
      await reaches('done');
      const plot = panel.locator('.chart canvas:not(.swatch)').first();
      await plot.waitFor();
      await workbench.shoot(`figure-first-${path.parse(file).name}`);
      const overflow = await plot.evaluate((node) => node.getBoundingClientRect().bottom + scrollY - innerHeight);
      assert.ok(overflow <= 0, `the plot ends ${overflow} px below the window`);
      assert.ok((await panel.locator('.status').boundingBox())!.height < 30, 'the status has one line');
    });
  }

  it('keep the warning visible, fold the details with a count, and have the title once', async () => {
    assert.doesNotMatch(await panel.locator('.lead').innerText(), /\. /);
    await panel.locator('header .warnings', { hasText: 'at an end of their range' }).waitFor();
    assert.deepEqual(await fold('').allTextContents(), ['Search details 12', 'Notes 4']);
    assert.equal(await panel.locator('.fold[open]').count(), 0);
    const titles = await panel.locator('h1, h2:not(.visually-hidden)').allTextContents();
    assert.deepEqual(titles, [...new Set(titles)]);
  });

  it('keep a fold open during the next run, and while the panel is hidden', async () => {
    const { page, workbench } = scenario;
    const note = panel.locator('.notes li', { hasText: 'dense.libsvm' });
    await fold('Notes').click();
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
    await workbench.openFile(templates[0].files[0]);
    await page.locator('iframe.webview.ready:visible').waitFor({ state: 'hidden' });
    await workbench.focusTab('results');
    await note.waitFor();
    assert.equal(await panel.locator('.fold[open]').count(), 1);
  });

  it('show many warnings without cutting one off', async () => {
    const { page, workbench } = scenario;
    await workbench.command('View: Close All Editors');
    await workbench.openFile('warned.syncline');
    await page.locator('.codelens-decoration a', { hasText: /Run/ }).first().click();
    await reaches('done');
    const warnings = panel.locator('header .warnings', { hasText: /optimistic.*corrupted workers/ });
    assert.equal(await warnings.evaluate((node) => node.scrollHeight - node.clientHeight), 0);
  });
});
