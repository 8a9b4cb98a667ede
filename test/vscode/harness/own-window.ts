/** A window for a suite that needs other extensions than the shared one of `scenario.ts`. */
import type { Page } from 'playwright-core';
import { HANG_LIMIT } from '../../hang-limit.ts';
import { type CodeServerOptions, startCodeServer } from './code-server.ts';
import { createWorkbench, TAKES_SHOTS } from './drive-workbench.ts';
import './fail-on-page-errors.ts';
import type { Scenario, ScenarioOptions } from './scenario.ts';
import { openPage, startBrowser, workbenchUrl } from './workbench.ts';
import { createWorkspace } from './workspace.ts';

interface WindowOptions extends CodeServerOptions, ScenarioOptions {
  /** Called before the workbench loads. */
  prepare?(page: Page): Promise<void>;
}

/** To be called in a `describe`, at whose end the window closes. Returns the function that opens it. */
export function ownWindow(): (options: WindowOptions) => Promise<Scenario> {
  const cleanups: (() => unknown)[] = [];
  after(async () => {
    for (const cleanup of cleanups.reverse()) await cleanup();
  });
  return async ({ examples = [], width = 1500, height = 950, prepare, ...options }) => {
    const workspace = createWorkspace(...examples);
    cleanups.push(workspace.remove);
    const server = await startCodeServer(options);
    cleanups.push(server.stop);
    const browser = await startBrowser();
    cleanups.push(() => browser.close());
    const page = await openPage(browser, { width, height, isSeen: TAKES_SHOTS });
    page.setDefaultTimeout(HANG_LIMIT);
    await prepare?.(page);
    await page.goto(workbenchUrl(server, { folder: workspace.folder }));
    await page.locator('.explorer-folders-view').waitFor();
    return { page, workbench: createWorkbench(page), workspace };
  };
}
