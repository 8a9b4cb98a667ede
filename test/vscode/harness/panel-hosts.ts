/** VS Code and the playground as hosts of the results panel. */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import type { Locator } from 'playwright-core';
import { sampleGenerated } from '../../size.ts';
import { openPlayground, WITHOUT_RUN, writeInPlayground } from './playground.ts';
import { beginScenario } from './scenario.ts';
import { until } from './until.ts';
import { type PanelHost, press } from './use-controls.ts';

export interface EditorHost extends PanelHost {
  /** The lines of the editor. */
  readonly lines: Locator;
}

/** The two programs, which show the same page. */
export const HOSTS = [
  ['panel', inVsCode],
  ['playground', inPlayground],
] as const;

export type HostName = (typeof HOSTS)[number][0];

/** Whether a test runs in this program. An exhaustive run uses both. In the others, `turn` selects one of them. */
export const runsIn = (where: HostName, turn: number): boolean =>
  sampleGenerated(HOSTS, { reduced: 2, complete: 2 }, turn).some(([name]) => name === where);

/** `it` if the test runs in this program, and otherwise a function that does nothing. */
export const itIn = (where: HostName, turn: number): ((title: string, test: () => Promise<void>) => unknown) =>
  runsIn(where, turn) ? it : () => {};

export async function inVsCode(size = { width: 1400, height: 900 }): Promise<EditorHost> {
  const { page, workbench, workspace } = await beginScenario(size);
  const rows = page.locator('.quick-input-widget:visible .monaco-list-row');
  const box = page.locator('.quick-input-widget input.input');
  const lines = page.locator('.editor-instance .view-line');
  let lastSaved: string | undefined;
  let [nRuns, file, shown] = [0, '', ''];
  return {
    page,
    panel: page.frameLocator('iframe.webview.ready:visible').frameLocator('iframe#active-frame'),
    lines,
    hasLine: (hasText) => lines.filter({ hasText }).waitFor(),
    problems: () =>
      page.locator('.notification-toast:has(.codicon-warning, .codicon-error), .squiggly-error').allTextContents(),
    async run(text) {
      const [, name] = text.split(' ');
      const isNew = name !== shown;
      if (isNew && shown) {
        await workbench.command('File: Save All');
        await workbench.command('View: Close All Editors');
      }
      nRuns++;
      if (isNew) [shown, file] = [name, `${name}${nRuns}.syncline`];
      writeFileSync(path.join(workspace.folder, file), `${text}// run${nRuns}\n`);
      // Quick Open searches the disk. The Explorer misses files that are written just after a reload.
      if (isNew) await workbench.openFile(file);
      await lines.filter({ hasText: `run${nRuns}` }).waitFor();
      await page.locator('.codelens-decoration a', { hasText: /Run/ }).first().click();
    },
    async save(button, ...choices) {
      await press(button);
      for (const choice of choices) await press(rows.filter({ hasText: choice }).first());
      const saved = await until('the dialog names the file', async () => {
        const value = await box.inputValue();
        return value.startsWith(workspace.folder) && path.extname(value) !== '' && value;
      });
      // Only now, because VS Code reports an error if a file vanishes just after it was written.
      if (lastSaved) rmSync(lastSaved, { force: true });
      await box.press('Enter');
      const text = await until(
        'the file is written',
        () => (existsSync(saved) && readFileSync(saved, 'utf8')) || false,
      );
      await box.waitFor({ state: 'hidden' });
      lastSaved = saved;
      return text;
    },
    async listOf(button) {
      await press(button);
      await rows.first().waitFor();
      const names = new Set<string>();
      // Only the visible rows of the list exist.
      for (const key of ['PageDown', 'PageDown', 'Escape']) {
        for (const name of await rows.locator('.label-name').allTextContents()) names.add(name);
        await box.press(key);
      }
      return [...names];
    },
  };
}

export async function inPlayground(size = { width: 1280, height: 800 }): Promise<EditorHost> {
  const page = await openPlayground(WITHOUT_RUN, size);
  const entries = page.locator('dialog strong');
  const choose = (text: string): Locator => entries.filter({ hasText: text }).first();
  return {
    page,
    panel: page.frameLocator('iframe[title=Results]'),
    lines: page.locator('.cm-line'),
    hasLine: (hasText) => page.locator('.cm-line', { hasText }).waitFor(),
    problems: () => page.locator('.cm-lintRange-error').allTextContents(),
    async run(text) {
      await writeInPlayground(page, text);
      await page.locator('#run').click();
    },
    async save(button, ...choices) {
      const download = page.waitForEvent('download');
      await press(button);
      for (const choice of choices) await press(choose(choice));
      return readFileSync(await (await download).path(), 'utf8');
    },
    async listOf(button) {
      await press(button);
      await entries.first().waitFor();
      const names = await entries.allTextContents();
      await page.keyboard.press('Escape');
      return names;
    },
  };
}
