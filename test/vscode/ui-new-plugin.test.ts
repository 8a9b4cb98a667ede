/** A new user writes a plugin with only the packaged extension and an empty folder. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { FrameLocator, Page } from 'playwright-core';
import { IS_EXHAUSTIVE } from '../size.ts';
import type { Workbench } from './harness/drive-workbench.ts';
import { ownWindow } from './harness/own-window.ts';
import { createPerson, type Person } from './harness/person.ts';
import type { Workspace } from './harness/workspace.ts';

const TYPESCRIPT = path.resolve('tools/typescript');

const STUDY = `topology pod = wheel(8, bandwidth: 16 GB/s)
experiment study "On a wheel" {
  allreduce size on pod using ring
  vary size = [1 MB, 2 MB, 4 MB]
  chart line(x: size, y: time)
}
`;

(IS_EXHAUSTIVE ? describe : describe.skip)('a new plugin', () => {
  let page: Page;
  let workbench: Workbench;
  let workspace: Workspace;
  let person: Person;
  const openWindow = ownWindow();

  before(async () => {
    execFileSync(process.execPath, [path.resolve('scripts/setup/install.mjs')], { cwd: TYPESCRIPT });
    ({ page, workbench, workspace } = await openWindow({
      vsix: path.resolve('dist/syncline.vsix'),
      moreBuiltIn: ['typescript-language-features'],
      settings: {
        'typescript.tsdk': path.join(TYPESCRIPT, 'node_modules/typescript/lib'),
        'typescript.disableAutomaticTypeAcquisition': true,
        'typescript.tsserver.useSyntaxServer': 'never',
        'editor.wordBasedSuggestions': 'off',
        'files.autoSave': 'off',
      },
    }));
    person = createPerson(page);
  });

  afterEach(async function () {
    if (this.currentTest?.state === 'failed') await workbench.shoot('plugin-failure');
  });

  const panel = (): FrameLocator =>
    page.frameLocator('iframe.webview.ready:visible').frameLocator('iframe#active-frame');
  const lens = (text: string) => page.locator('.codelens-decoration a', { hasText: text }).first();
  const openInExplorer = (name: string) => page.locator('.explorer-folders-view').getByText(name).dblclick();

  async function createTopology(name: string): Promise<void> {
    await workbench.command('Syncline: New Plugin...');
    await page.getByPlaceholder('What do you want to add?').fill('topology');
    await person.choose('topology');
    await page.getByPlaceholder('myKind').fill(name);
    await person.press('Enter');
    await page.getByText('In the whole project').waitFor();
    await workbench.shoot(`plugin-1-register-${name}`);
    await person.choose('In the whole project');
    await page.locator('.tab', { hasText: `${name}.syncline` }).waitFor();
  }

  it('has completion in its TypeScript', async () => {
    await createTopology('wheel');
    await workbench.putCursorBehind("'wheel',", { line: 'name:' });
    await person.press('Enter');
    await person.complete('known', 'knownAs?');
    await person.type(": ['hub'],");
    await person.press('Enter', 'Control+s', 'Control+Space');
    await page.locator('.suggest-widget.visible').getByText('check?').first().waitFor();
    await workbench.shoot('plugin-2-completion');
    await person.press('Escape');
  });

  it('is charted by a file of the project', async () => {
    await workbench.command('View: Close All Editors');
    writeFileSync(path.join(workspace.folder, 'study.syncline'), STUDY);
    await openInExplorer('study.syncline');
    await lens('Run (3 points)').click();
    await panel().locator('.badge[data-state=done]').waitFor();
    await panel().locator('canvas:not(.swatch)').first().waitFor();
    await workbench.shoot('plugin-3-chart');
  });

  it('has its network redrawn when it is saved', async () => {
    // A file that has not run, so that only the network view follows its plugins.
    await workbench.command('View: Close All Editors');
    await workbench.openFile('wheel.syncline');
    await workbench.putCursorBehind('wheel', { line: 'allreduce' });
    await workbench.command('Syncline: Show Network');
    await panel().getByText('7 cables of 16 GB/s').waitFor();
    await openInExplorer('wheel.ts');
    for (const line of ['link(0, rank', 'link(rank, 0']) {
      await workbench.putCursorBehind('bandwidth', { line });
      await person.type(' * 2');
    }
    await person.press('Control+s');
    await panel().getByText('7 cables of 32 GB/s').waitFor();
    await workbench.shoot('plugin-4-redrawn');
  });

  it('is added to an existing configuration, which keeps its comments', async () => {
    const file = path.join(workspace.folder, 'syncline.config.json');
    const before = `// Ours.\n${readFileSync(file, 'utf8')}`;
    writeFileSync(file, before);
    await createTopology('fan');
    assert.equal(readFileSync(file, 'utf8'), before.replace(']', ', "./syncline-plugin-fan/src/fan.ts"]'));
  });
});
