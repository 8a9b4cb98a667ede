/** A user starts from a published method, and saves the predictions of its run. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { beginScenario } from './harness/scenario.ts';

describe('the model of a run', () => {
  it('is saved from its opened point', async () => {
    const { page, workbench, workspace } = await beginScenario();
    const row = (hasText: string) => page.locator('.quick-input-list .monaco-list-row', { hasText }).first();
    await workbench.command('Syncline: New Experiment');
    await row('Compare all-reduces').waitFor();
    await page.keyboard.type('BGMD');
    await row('BGMD').click();
    await page.locator('.codelens-decoration a', { hasText: 'Run' }).click();
    const panel = page.frameLocator('iframe.webview.ready:visible').frameLocator('iframe#active-frame');
    await panel.locator('.badge[data-state="done"]').waitFor();
    await panel.locator('tbody tr:visible', { hasText: 'BGMD' }).last().click();
    await panel.getByRole('button', { name: 'Save model' }).click();
    await row('Predictions for new rows').waitFor();
    await workbench.shoot('model-1-tables');
    await row('Predictions').first().click();
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await page.locator('.notification-toast', { hasText: 'Saved attack-predictions.csv' }).waitFor();
    const [header, ...rows] = readFileSync(path.join(workspace.folder, 'attack-predictions.csv'), 'utf8')
      .trim()
      .split('\r\n');
    assert.match(header, /^row,label,prediction,/);
    assert.equal(rows.length, 30);

    const lines = readFileSync(path.join(workspace.folder, 'grains.csv'), 'utf8').split('\n');
    const [line, ...predicted] = rows[0].split(',');
    writeFileSync(path.join(workspace.folder, 'new.csv'), `${lines[0]}\n${lines[Number(line) - 1]}\n`);
    await panel.getByRole('button', { name: 'Save model' }).click();
    await row('Predictions for new rows').click();
    await row('new.csv').click();
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).waitFor();
    await row('new.csv').waitFor();
    const target = path.join(workspace.folder, 'predicted.csv');
    await page.locator('.quick-input-box input').fill(target);
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await page.locator('.notification-toast', { hasText: 'Saved predicted.csv' }).waitFor();
    assert.deepEqual(readFileSync(target, 'utf8').trim().split('\r\n'), [header, [2, ...predicted].join()]);
  });
});
