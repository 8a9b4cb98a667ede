/** A reader types the blocks of the manual key by key, and presses Enter while the list of suggestions is open. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { IS_EXHAUSTIVE } from '../size.ts';
import { comesUp } from './harness/drive-workbench.ts';
import { createPerson } from './harness/person.ts';
import { beginScenario, type Scenario } from './harness/scenario.ts';
import { until } from './harness/until.ts';

const PAGES = ['README.md', 'docs/tutorial/first-experiment.md', 'docs/tutorial/study.md'];

const NEW_AXES = `experiment e {
  train quadratic([1]) with opt
    on net
    for 9 steps
}
topology t(hubs = 1) {
  switch hub
}`;

const END = '// end.';

/** The editor chooses the indentation. */
const linesOf = (text: string): string[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.trim());

const blocksOf = (page: string): string[] =>
  [...readFileSync(page, 'utf8').matchAll(/^```syncline\n(.*?)^```/gms)].map(([, block]) => block);

describe('typing with completion', () => {
  let scenario: Scenario;
  let focused: Locator;
  let nFiles = 0;

  before(async () => {
    scenario = await beginScenario();
    focused = scenario.page.locator('.suggest-widget.visible .monaco-list-row.focused');
  });

  afterEach(async function () {
    if (this.currentTest?.state === 'failed') await scenario.workbench.shoot('typing-failure');
  });

  /** Returns the lines that `write` leaves in a new file. */
  async function inNewFile(write: () => Promise<void>): Promise<string[]> {
    const { page, workbench, workspace } = scenario;
    const name = `typed${nFiles++}.syncline`;
    const path = join(workspace.folder, name);
    writeFileSync(path, name);
    await workbench.openFile(name);
    await page.locator('.view-line', { hasText: name }).click();
    // The mark of this invalid text shows that the language server is ready.
    await page.locator('.squiggly-error').first().waitFor();
    await createPerson(page).press('Control+A', 'Delete');
    await write();
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText(END);
    await workbench.command('File: Save without Formatting');
    await until('the whole text is saved', () => readFileSync(path, 'utf8').includes(END));
    return linesOf(readFileSync(path, 'utf8').replace(END, ''));
  }

  /** Waits until the list is closed, or highlights the whole word. A list that is late only makes the test weaker. */
  async function waitForList(word: string): Promise<void> {
    if (!(await comesUp(focused, 0))) return;
    await until(`the list matches \`${word}\``, async () => {
      const matched = (await focused.locator('.highlight').allTextContents()).join('');
      return matched.toLowerCase().endsWith(word.toLowerCase()) || !(await focused.isVisible());
    });
  }

  async function typeLines(lines: readonly string[]): Promise<void> {
    const { keyboard } = scenario.page;
    for (const line of lines) {
      if (line === '}') {
        // The editor has written this brace on the next line.
        await keyboard.press('Control+Shift+K');
        await keyboard.press('End');
      } else await keyboard.type(line);
      const word = /\w+$/.exec(line)?.[0];
      if (word) await waitForList(word);
      else await focused.waitFor({ state: 'hidden' });
      if (line.endsWith('with method')) await scenario.workbench.shoot('typing-new-axis');
      await keyboard.press('Enter');
    }
  }

  async function assertTyped(text: string): Promise<void> {
    assert.deepEqual(await inNewFile(() => typeLines(linesOf(text))), linesOf(text));
  }

  it('completes the path of a data file, and `mom` with Enter', async () => {
    writeFileSync(join(scenario.workspace.folder, 'cars.csv'), 'a,b\n1,2\n');
    const person = createPerson(scenario.page);
    const lines = await inNewFile(async () => {
      await person.complete('experiment e {\ntrain leastSquares(fromCsv("./c', './cars.csv');
      await person.press('End');
      await person.type(' with mom');
      await focused.filter({ has: scenario.page.getByText('momentum', { exact: true }) }).waitFor();
      await person.press('Enter');
    });
    assert.equal(lines[1], 'train leastSquares(fromCsv("./cars.csv")) with momentum(0.1)');
  });

  it('keeps the names of new axes and nodes', () => assertTyped(NEW_AXES));

  for (const page of PAGES) {
    (IS_EXHAUSTIVE ? it : it.skip)(`gives the blocks of ${page}`, () => assertTyped(blocksOf(page).join('\n')));
  }
});
