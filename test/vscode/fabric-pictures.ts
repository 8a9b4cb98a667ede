/** Takes the pictures of docs/guides/fabrics.md in the packaged extension, as a part of `npm run pictures`. */
import * as path from 'node:path';
import { startCodeServer } from './harness/code-server.ts';
import { createWorkbench } from './harness/drive-workbench.ts';
import { fabricPanels } from './harness/fabric-panels.ts';
import { startBrowser, workbenchUrl } from './harness/workbench.ts';
import { createWorkspace } from './harness/workspace.ts';

const server = await startCodeServer({ vsix: path.resolve('dist/syncline.vsix') });
const browser = await startBrowser();
const workspace = createWorkspace();
try {
  const page = await browser.newPage({ viewport: { width: 1700, height: 680 }, deviceScaleFactor: 1.2 });
  page.setDefaultTimeout(60_000);
  const workbench = createWorkbench(page);
  await page.goto(workbenchUrl(server, { folder: workspace.folder }));
  await page.locator('.explorer-folders-view').waitFor();
  await page.keyboard.press('Control+B');
  const { frame, panel, run, showNetwork, showTimeline } = fabricPanels(page, workbench, workspace.folder);
  const shoot = async (name: string): Promise<void> => {
    // Away from buttons, whose tooltips would be in the picture.
    await page.mouse.move(400, 500);
    await page.waitForTimeout(1500);
    await frame.screenshot({ path: `docs/images/fabric-${name}.png` });
    await workbench.command('View: Close All Editors');
  };

  await run('hashing', [
    'sendrecv [(r, (r + 4) mod 16, 1 GiB) for r in 0 ..< 16] on pod using direct',
    'routes ecmp',
    'repeat 50',
  ]);
  await showNetwork();
  await shoot('flows');

  await run('neighbours', [
    'allreduce 1 GiB on placed(pod, [0, 4, 8, 12]) using ring',
    'beside allreduce 1 GiB on placed(pod, [1, 5, 9, 13]) using ring',
    'routes ecmp',
    'repeat 20',
  ]);
  await showNetwork();
  await shoot('jobs');

  await page.setViewportSize({ width: 1700, height: 820 });
  await run('flap', [
    'alltoall 1 GiB on linkFault(pod, 16, 20, after: 2 ms, until: 12 ms, reroute: 5 ms) using direct',
    'routes spray',
  ]);
  await showTimeline();
  await panel.getByLabel('Lines').selectOption('rank');
  await panel.locator('.point-timelines').evaluate((point) => point.scrollIntoView());
  await shoot('fault');
} finally {
  await browser.close();
  await server.stop();
  workspace.remove();
}
