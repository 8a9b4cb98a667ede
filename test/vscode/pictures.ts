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

const [butterfly, localSgd] = examplesOf(readFileSync('README.md', 'utf8'));
const WIDE = { width: 1860, height: 860 };
const PICTURES = [
  { file: 'butterfly.syncline', text: butterfly.text, viewport: WIDE, picture: 'docs/images/editor.png' },
  { file: 'local-sgd.syncline', text: localSgd.text, viewport: WIDE, picture: 'docs/images/time-to-loss.png' },
  {
    file: 'own-method.syncline',
    text: readFileSync('templates/own-method.syncline', 'utf8'),
    viewport: { width: 1280, height: 680 },
    picture: 'out/template.png',
  },
];
/** The package has small copies for the walkthrough. */
const WALKTHROUGH = { begin: 'out/template.png', run: 'docs/images/editor.png' };

const server = await startCodeServer({ vsix: path.resolve('dist/syncline.vsix') });
const browser = await startBrowser();
try {
  for (const { file, text, viewport, picture } of PICTURES) {
    const workspace = createWorkspace();
    writeFileSync(path.join(workspace.folder, file), text);
    const page = await browser.newPage({ viewport, deviceScaleFactor: 1 });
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
    await page.mouse.move(400, viewport.height - 80);
    await page.waitForTimeout(1500);
    await page.screenshot({ path: picture });
    await page.close();
    workspace.remove();
  }
} finally {
  await browser.close();
  await server.stop();
}
for (const [name, picture] of Object.entries(WALKTHROUGH)) {
  const small = ['-vf', 'scale=1000:-1', '-quality', '55', '-compression_level', '6', `media/walkthrough/${name}.webp`];
  execFileSync('ffmpeg', ['-loglevel', 'error', '-y', '-i', picture, ...small]);
}
await import('./fabric-pictures.ts');
await import('./film.ts');
