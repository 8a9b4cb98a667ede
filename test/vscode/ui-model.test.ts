/** A user starts from a published method, and saves the predictions of its run. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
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
    await panel.locator('tbody tr:visible', { hasText: 'robust' }).last().click();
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
  });
});
