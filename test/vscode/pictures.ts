/**
 * Takes the screenshots and the film of the docs in the packaged extension: `npm run package`, then `npm run pictures`.
 * It needs ffmpeg.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { examplesOf } from '../../scripts/site/examples-of-page.ts';
import { startCodeServer } from './harness/code-server.ts';
import { createWorkbench } from './harness/drive-workbench.ts';
import { startBrowser, workbenchUrl } from './harness/workbench.ts';
import { createWorkspace } from './harness/workspace.ts';

/** They show the first two experiments of the README. */
const PICTURES = [
  { file: 'butterfly.syncline', picture: 'docs/images/editor.png' },
  { file: 'local-sgd.syncline', picture: 'docs/images/time-to-loss.png' },
];

const server = await startCodeServer({ vsix: path.resolve('dist/syncline.vsix') });
const browser = await startBrowser();
try {
  for (const [i, { file, picture }] of PICTURES.entries()) {
    const workspace = createWorkspace();
    writeFileSync(path.join(workspace.folder, file), examplesOf(readFileSync('README.md', 'utf8'))[i].text);
    const page = await browser.newPage({ viewport: { width: 1860, height: 860 }, deviceScaleFactor: 1 });
    page.setDefaultTimeout(60_000);
    const workbench = createWorkbench(page);
    await page.goto(workbenchUrl(server, { folder: workspace.folder }));
    await page.locator('.monaco-workbench .part.statusbar').waitFor();
    await workbench.openFile(file);
    await page.locator('.codelens-decoration a', { hasText: /run/i }).first().click();
    const panel = page.frameLocator('iframe.webview.ready').frameLocator('iframe#active-frame');
    await panel.locator('.badge[data-state="done"]').waitFor();
    if (await page.locator('.part.sidebar').isVisible()) await page.keyboard.press('Control+B');
    await workbench.focusTab(file);
    await workbench.command('View: Toggle Word Wrap');
    // Away from all buttons, whose tooltips would be in the picture.
    await page.mouse.move(400, 780);
    await page.waitForTimeout(1500);
    await page.screenshot({ path: picture });
    await page.close();
    workspace.remove();
  }
} finally {
  await browser.close();
  await server.stop();
}
// The package has a small copy for the walkthrough.
const small = ['-vf', 'scale=1000:-1', '-quality', '55', '-compression_level', '6', 'media/walkthrough/run.webp'];
execFileSync('ffmpeg', ['-loglevel', 'error', '-y', '-i', PICTURES[0].picture, ...small]);
await import('./fabric-pictures.ts');
await import('./film.ts');
