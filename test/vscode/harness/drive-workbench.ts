/**
 * Actions of a user in the workbench, for the user interface tests: open a file, open the palette, place the cursor.
 * Every action waits for its result.
 */
import type { Locator, Page } from 'playwright-core';
import { focusEditorWith } from './place-in-editor.ts';
import { until } from './until.ts';

/** Screenshots are not needed where nobody looks at them, as in `npm test`. */
export const TAKES_SHOTS = process.env.SYNCLINE_SHOTS !== 'off';

export interface Workbench {
  /** A screenshot in out/shots. */
  shoot(name: string): Promise<void>;
  /** Puts the cursor after a text in the first line that contains both. */
  putCursorBehind(text: string, options: { line: string }): Promise<void>;
  /** Opens the palette with a command; returns the number of rows with its name. */
  palette(command: string): Promise<number>;
  /** Runs a command from the palette. */
  command(name: string): Promise<void>;
  /** Brings a tab to the front of its group, and focuses the group. */
  focusTab(name: string): Promise<void>;
  openFile(name: string): Promise<void>;
  setTheme(name: string): Promise<void>;
}

export function createWorkbench(page: Page): Workbench {
  return { shoot, putCursorBehind, palette, command, focusTab, openFile, setTheme };

  async function shoot(name: string): Promise<void> {
    if (TAKES_SHOTS) await page.screenshot({ path: `out/shots/${name}.png` });
  }

  /**
   * Moves by keys, because a click can miss a line that is wider than its editor. Repeated until the status bar shows
   * the place, because a loading panel can take the focus.
   */
  async function putCursorBehind(text: string, { line }: { line: string }): Promise<void> {
    await page.keyboard.press('Escape');
    const place = await until(`a line has ${line} and ${text}`, () => focusEditorWith(page, text, line));
    const status = page.locator('[id="status.editor.selection"]', {
      hasText: new RegExp(`Ln ${place.line}, Col ${place.column}\\s*$`),
    });
    await until(`the cursor is behind ${text}`, async (nTries) => {
      if (nTries > 0) {
        // A panel can become the active group while the editor still has the focus of the page.
        await page.keyboard.press('Control+1');
        await focusEditorWith(page, text, line);
      }
      const keys = [...Array(place.line - 1).fill('ArrowDown'), ...Array(place.column - 1).fill('ArrowRight')];
      await page.keyboard.press('Control+Home');
      // All at once, so that the window does not draw a frame for each key.
      await Promise.all(keys.map((key) => page.keyboard.down(key)));
      for (const key of new Set(keys)) await page.keyboard.up(key);
      return succeeds(status.waitFor({ state: 'attached', ...soon(nTries) }));
    });
  }

  /**
   * The first row for these words in the input box that the keys open. Repeated if the box closes, because a loading
   * panel can take the focus and lose keys.
   */
  async function offered(keys: readonly string[], words: string, rows: Locator): Promise<Locator> {
    const box = page.locator('.quick-input-widget input.input');
    await until(`${keys.join(' ')} offers ${words}`, async (nTries) => {
      for (const key of keys) await page.keyboard.press(key);
      // Filled instead of typed, because on a slow machine, keys are lost while the box opens.
      const isFilled = (await comesUp(box, nTries)) && (await succeeds(box.fill(words, soon(nTries))));
      if (isFilled && (await comesUp(rows.first(), nTries))) return true;
      await page.keyboard.press('Escape');
      return false;
    });
    return rows.first();
  }

  function rowsOf(words: string): Locator {
    const text = page.getByText(words, { exact: true });
    return page.locator('.quick-input-list .monaco-list-row').filter({ has: text });
  }

  async function palette(words: string): Promise<number> {
    const rows = rowsOf(words);
    await offered(['F1'], `>${words}`, rows);
    return rows.count();
  }

  function command(words: string): Promise<void> {
    return choose(['F1'], `>${words}`, rowsOf(words));
  }

  /** Clicks the first row; repeated if the box has closed. `prepare` focuses the element that receives the keys. */
  async function choose(
    keys: readonly string[],
    words: string,
    rows: Locator,
    prepare: () => Promise<void> = async () => {},
  ): Promise<void> {
    await until(`${words} is chosen`, async (nTries) => {
      await prepare();
      return succeeds((await offered(keys, words, rows)).click(soon(nTries)));
    });
  }

  async function focusTab(name: string): Promise<void> {
    await page.locator('.tab', { hasText: name }).first().click();
    await page.locator('.editor-group-container.active .tab.active', { hasText: name }).first().waitFor();
  }

  async function openFile(name: string): Promise<void> {
    await choose(['Control+p'], name, page.locator('.quick-input-list .monaco-list-row', { hasText: name }));
    await page.locator('.tab.active', { hasText: name }).waitFor();
  }

  async function setTheme(name: string): Promise<void> {
    await choose(['Control+k', 'Control+t'], name, rowsOf(name), async () => {
      // The key works in the editor; in the panel, the page handles it.
      await page.locator('.editor-instance .view-line').first().click();
      await page.keyboard.press('Control+Home');
    });
    await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
  }
}

/** For actions that may need several attempts on a busy machine. Each attempt has more time than the previous one. */
const soon = (nTries: number) => ({ timeout: Math.min(2500 * (nTries + 1), 20_000) });

/** Whether something becomes visible soon. */
export function comesUp(locator: Locator, nTries: number): Promise<boolean> {
  return succeeds(locator.waitFor({ state: 'visible', ...soon(nTries) }));
}

function succeeds(action: Promise<unknown>): Promise<boolean> {
  return action.then(
    () => true,
    () => false,
  );
}
