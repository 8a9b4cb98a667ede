/** The browser that shows the workbench, and the address under which a code-server opens a folder or runs a suite. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import type { CodeServer } from './code-server.ts';
import { watchErrors } from './page-errors.ts';

/**
 * Pages reach servers of this machine only. Other names, such as those of webview files, are answered by service
 * workers or fail.
 */
const LOCAL_ONLY = '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost';

/**
 * In order of preference: without parts for a window, a browser takes less processor time. `scripts/setup/setup-vscode.sh`
 * installs the first.
 */
const NAMES = ['chromium-headless-shell', 'chromium'];

function browserPath(): string {
  const folders = (process.env.PATH ?? '').split(path.delimiter);
  const file = NAMES.flatMap((name) => folders.map((folder) => path.join(folder, name))).find(existsSync);
  if (!file)
    throw new Error(`found none of ${NAMES.join(', ')}; run \`npm run setup:vscode\`, or name a browser in CHROMIUM`);
  return file;
}

/** Most code of a test runs briefly, so the top tier of V8's compilers and its helper threads cost more than they save. */
const V8_FLAGS = '--js-flags=--no-turbofan --no-flush-bytecode --single-threaded-gc --min-semi-space-size=32';

const launchOptions = () => ({
  executablePath: process.env.CHROMIUM ?? browserPath(),
  headless: true,
  args: ['--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', LOCAL_ONLY, V8_FLAGS],
});

export const startBrowser = (): Promise<Browser> => chromium.launch(launchOptions());

/** A browser with a temporary profile, which keeps the downloaded and compiled scripts of the workbench for its next load. */
export const startCachingBrowser = (): Promise<BrowserContext> => chromium.launchPersistentContext('', launchOptions());

export interface PageOptions {
  /** In CSS pixels. */
  readonly width: number;
  readonly height: number;
  /** Whether somebody looks at the pixels, for example in screenshots. */
  readonly isSeen: boolean;
}

/**
 * A page without the animations of the workbench, such as those of progress bars and scrollbars. Without a GPU,
 * painting takes more processor time than most tests. So a page that nobody sees is transparent: the browser lays out
 * its elements, but does not paint them. Drawings on a canvas are the same.
 */
export async function openPage(
  browser: Browser | BrowserContext,
  { width, height, isSeen }: PageOptions,
): Promise<Page> {
  const page = watchErrors(await browser.newPage());
  await page.setViewportSize({ width, height });
  await page.addInitScript((seen) => {
    if (window !== window.top) return;
    const style = new CSSStyleSheet();
    style.replaceSync(`
      *, *::before, *::after { animation: none !important; transition: none !important; }
      ${seen ? '' : 'html { opacity: 0 !important; }'}
    `);
    document.adoptedStyleSheets = [style];
  }, isSeen);
  return page;
}

export interface WorkbenchOptions {
  readonly folder: string;
  /** Folder of an extension under development; absent when it is installed. */
  readonly extension?: string;
  /** File with the `run` function of a test suite, run inside the extension host. */
  readonly tests?: string;
}

/** The payload has the names that VS Code's own browser tests use. */
export function workbenchUrl(server: CodeServer, { folder, extension, tests }: WorkbenchOptions): string {
  const remote = (file: string) => `vscode-remote://${server.authority}${file}`;
  const payload = [
    ['skipWelcome', 'true'],
    ['skipReleaseNotes', 'true'],
  ];
  if (extension) payload.push(['extensionDevelopmentPath', remote(extension)]);
  if (tests) payload.push(['extensionTestsPath', remote(tests)]);
  return `${server.url}/?folder=${encodeURIComponent(folder)}&payload=${encodeURIComponent(JSON.stringify(payload))}`;
}
