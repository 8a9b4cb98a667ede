/** A person who has written an algorithm finds out why it loses. */
import assert from 'node:assert/strict';
import { TAKES_SHOTS } from './harness/drive-workbench.ts';
import { fabricPanels } from './harness/fabric-panels.ts';
import { readPlots } from './harness/read-panel.ts';
import { beginScenario } from './harness/scenario.ts';

describe('explanations in the user interface', () => {
  it('lead from a bar to the limiting cable, a second point, the `link` statement and the shared steps', async () => {
    const { page, workbench, workspace } = await beginScenario({
      examples: ['bottleneck.syncline'],
      width: 1100,
      height: 720,
    });
    const { panel } = fabricPanels(page, workbench, workspace.folder);
    const shootParts = async (name: string): Promise<void> => {
      for (const part of ['point', 'point-networks', 'point-timelines']) {
        await panel.locator(`.${part}`).evaluate((node) => node.scrollIntoView());
        await workbench.shoot(`explain-${name}-${part}`);
      }
    };
    await workbench.openFile('bottleneck.syncline');
    await workbench.putCursorBehind('allreduce', { line: 'racks using alg' });
    await page.keyboard.press('F5');
    await panel.locator('.badge[data-state=done]').waitFor();
    const chart = panel.locator('.chart .plot canvas').first();
    const [{ mark }] = await chart.evaluateAll(readPlots);
    await chart.hover({ position: mark });
    await panel.getByText('Click to open this run').waitFor();
    await chart.click({ position: mark });
    await panel.getByText('The cable between top[0] and top[1] limits it').waitFor();
    await panel.getByText('112 messages in 14.1 ms').waitFor();
    await shootParts('one');

    await panel
      .locator('.figures tbody button')
      .nth(1)
      .click({ modifiers: ['Control'] });
    await panel.locator('.comparison', { hasText: '3 times as much as under ring' }).waitFor();
    assert.equal(await panel.locator('.point .timeline').count(), 2);
    await panel.getByRole('button', { name: 'top[0] ↔ top[1]' }).first().click();
    await page.locator('.statusbar').getByText('Ln 8, Col 1').waitFor();
    await shootParts('two');
    if (TAKES_SHOTS) await workbench.setTheme('Light Modern');
    await panel.getByLabel('Compare with').selectOption('multitree');
    await panel.locator('.comparison', { hasText: 'as long as multitree' }).waitFor();
    await shootParts('light');
    if (TAKES_SHOTS) await workbench.setTheme('Dark Modern');
    await panel.locator('.figures tbody button').first().click();

    await workbench.putCursorBehind('allreduce', { line: 'racks using alg' });
    await workbench.command('Syncline: Show Network');
    await panel.getByText('Run of race at alg = stride').waitFor();
    await panel.locator('.ramp .tick', { hasText: '100' }).waitFor();
    await workbench.shoot('explain-network');
    await panel.getByLabel('Colour of cables').selectOption('Data');
    await panel.getByText('data [').waitFor();
    await panel.getByRole('button', { name: 'Steps' }).click();
    await panel.getByText('up to 3 transfers share a cable').waitFor();
    await workbench.shoot('explain-steps');
  });
});
