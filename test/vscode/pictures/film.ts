/**
 * Films a first experiment in the packaged extension: typed with completion, run, chart, network. A GIF, because the
 * Marketplace, Open VSX and GitHub play it inside a page; GitHub shows none above 5 MB.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { lens, openText, type Picture, type Stage } from './stage.ts';

/** Adds a frame that is shown for this time in ms. */
type Show = (ms: number) => Promise<void>;

const COLOURS =
  'split[a][b];[a]palettegen=max_colors=128:stats_mode=diff[p];[b][p]paletteuse=dither=none:diff_mode=rectangle';

export const FILM: Picture = {
  file: 'docs/images/first-experiment.gif',
  viewport: { width: 1080, height: 640 },
  ownWindow: {
    settings: { 'editor.fontSize': 13, 'editor.lineNumbers': 'off', 'editor.scrollbar.horizontal': 'hidden' },
    deviceScaleFactor: 1,
  },
  async take(stage, file) {
    const frames = mkdtempSync(path.join(tmpdir(), 'syncline-film-'));
    const list: string[] = [];
    const show: Show = async (ms) => {
      const frame = `${list.length}.png`;
      await stage.page.screenshot({ path: path.join(frames, frame) });
      list.push(`file '${frame}'\nduration ${ms / 1000}`);
    };
    try {
      await write(stage, show);
      await run(stage, show);
      await playSteps(stage, show);
      writeFileSync(path.join(frames, 'list.txt'), list.join('\n'));
      execFileSync('ffmpeg', [
        ...['-loglevel', 'error', '-y', '-f', 'concat', '-i', path.join(frames, 'list.txt')],
        ...['-vf', `fps=10,${COLOURS}`, '-loop', '0', file],
      ]);
    } finally {
      rmSync(frames, { recursive: true });
    }
  },
};

async function write(stage: Stage, show: Show): Promise<void> {
  const { page } = stage;
  await openText(stage, 'first.syncline', '');
  await lens(stage, 'Compare all-reduces').waitFor();
  // Not on a border or a lens, which would be highlighted.
  await page.mouse.move(300, 500);
  await show(900);
  for (const letter of 'exp') {
    await page.keyboard.press(letter);
    await show(110);
  }
  const row = page.locator('.suggest-widget.visible .monaco-list-row', { hasText: 'experiment allreduce' }).first();
  await row.waitFor();
  await show(700);
  while (!/focused/.test((await row.getAttribute('class')) ?? '')) {
    await page.keyboard.press('ArrowDown');
    await show(250);
  }
  await show(700);
  await page.keyboard.press('Tab');
  await lens(stage, 'Run (').waitFor();
  await show(1500);
}

async function run({ page, panel }: Stage, show: Show): Promise<void> {
  await page.keyboard.press('F5');
  await panel.locator('.badge').waitFor();
  await show(500);
  await panel.locator('.badge[data-state="done"]').waitFor();
  await page.waitForTimeout(1500);
  await show(3500);
}

/** Sets the clock of the animation for each frame, so that its speed does not depend on the machine. */
async function playSteps({ page, workbench, panel }: Stage, show: Show): Promise<void> {
  await page.locator('.view-line', { hasText: 'allreduce size' }).click({ position: { x: 40, y: 8 } });
  await workbench.command('Syncline: Show Network');
  const steps = panel.getByRole('button', { name: 'Steps', exact: true });
  await steps.evaluate(() => {
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (draw) => request(() => draw(performance.now()));
    performance.now = () => 0;
  });
  await steps.click();
  await panel.locator('.player').waitFor();
  await page.mouse.move(300, 500);
  for (let ms = 0; ms < 3600; ms += 100) {
    await panel.locator('body').evaluate((_, now) => {
      performance.now = () => now;
      return new Promise(requestAnimationFrame);
    }, ms);
    await show(100);
  }
}
