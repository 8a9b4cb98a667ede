/**
 * The built site in Chromium: accessibility in both themes and on a phone, its search, and the way into the playground.
 * `npm run test:site`
 */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import './harness/fail-on-page-errors.ts';
import { type StaticServer, serveFolder } from '../../scripts/site/static-server.ts';
import { watchErrors } from './harness/page-errors.ts';
import { startBrowser } from './harness/workbench.ts';

const PAGES = [
  'index',
  'tutorial/first-experiment',
  'reference/algorithm/ring',
  'evidence/gallery',
  'evidence/accuracy',
];

/** Questions of new users, and the pages that answer them. */
const QUESTIONS: readonly (readonly [string, RegExp])[] = [
  ['how do I install it', /guides\/install|index/],
  ['does my model fit in GPU memory', /plan-a-training/],
  ['why is my NCCL slow', /diagnos(e|is)/],
  ['write my own optimizer', /language|first-method|plugins/],
  ['run a sweep on Slurm', /scale/],
  ['results as a pandas data frame', /library/],
  ['how accurate is the simulation', /accuracy|index/],
  ['tune the learning rate', /search/],
  ['import nvidia-smi topo', /formats|fromFile/],
  ['simulate stragglers', /time-to-loss|workers/],
  // The standard terms of the field.
  ['what MFU will I get', /plan-a-training/],
  ['tensor parallel size', /plan-a-training/],
  ['activation checkpointing', /plan-a-training/],
  ['NIC bandwidth', /diagnos(e|is)/],
  ['1F1B pipeline schedule', /plan-a-training/],
  ['critical batch size', /same-loss/],
  ['NCCL watchdog timeout', /diagnos(e|is)/],
  ['in-network reduction NVLS', /language\.html/],
  ['gradient compression with error feedback', /method-recipes/],
  ['hyperparameter search with early stopping', /\/search\.html/],
];

describe('the site', () => {
  let server: StaticServer;
  let browser: Browser;

  before(async () => {
    mkdirSync('out/shots', { recursive: true });
    server = await serveFolder('out/site');
    browser = await startBrowser();
  });

  after(async () => {
    await browser?.close();
    await server?.stop();
  });

  async function open(name: string, width = 1280, colorScheme: 'light' | 'dark' = 'light'): Promise<Page> {
    const page = watchErrors(await browser.newPage({ viewport: { width, height: 800 }, colorScheme }));
    await page.goto(`${server.url}${name}.html`);
    // The switch of the theme gets its title when the scripts have started.
    await page.locator('.VPSwitchAppearance[title*="theme"]').first().waitFor({ state: 'attached' });
    return page;
  }

  for (const name of PAGES) {
    for (const [width, theme] of [
      [1280, 'light'],
      [1280, 'dark'],
      [390, 'light'],
      [390, 'dark'],
    ] as const) {
      it(`${name} has no finding of axe, and fits ${width} px, ${theme}`, async () => {
        const page = await open(name, width, theme);
        await page.screenshot({ path: `out/shots/site-${name.replaceAll('/', '-')}-${width}-${theme}.png` });
        await page.addScriptTag({ path: createRequire(import.meta.url).resolve('axe-core/axe.min.js') });
        const { violations } = await page.evaluate<AxeResults>('axe.run()');
        const overflow = await page.evaluate<number>('document.documentElement.scrollWidth - innerWidth');
        await page.close();
        assert.deepEqual(
          violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 150)}`),
          [],
        );
        assert.ok(overflow <= 0, `${overflow} px too wide`);
      });
    }
  }

  it('has the installation and the test command on the first two screens of the start page', async () => {
    const page = await open('index');
    await page.waitForLoadState('load');
    await page.screenshot({
      path: 'out/shots/site-start.png',
      fullPage: true,
      clip: { x: 0, y: 0, width: 1280, height: 1600 },
    });
    const box = await page.locator('pre', { hasText: 'npm test' }).first().boundingBox();
    await page.close();
    assert.ok(box && box.y + box.height <= 2 * 800, JSON.stringify(box));
  });

  for (const [question, answer] of QUESTIONS) {
    it(`finds among its first three results: ${question}`, async () => {
      const page = await open('index');
      await page.getByRole('button', { name: 'Search' }).click();
      await page.locator('#localsearch-input').fill(question);
      const results = page.locator('#localsearch-list a.result');
      await results.first().waitFor();
      const links = await results.evaluateAll((all) => all.slice(0, 3).map((link) => link.getAttribute('href')));
      await page.close();
      assert.match(links.map((link) => link?.split('#')[0].replace(/\/$/, 'index')).join(' '), answer);
    });
  }

  it('leads from a picture of the gallery to its method, with a narrower chart on a phone', async () => {
    const page = await open('evidence/gallery', 390);
    await page.locator('.gallery a', { hasText: 'Feedback alignment' }).click();
    await page.waitForFunction(
      "Math.abs(document.getElementById('feedback-alignment').getBoundingClientRect().top) < 200",
    );
    const chart = page.locator('.result img').first();
    await chart.scrollIntoViewIfNeeded();
    const width = await chart.evaluate((image: HTMLImageElement) => image.decode().then(() => image.naturalWidth));
    await page.close();
    assert.ok(width > 200 && width < 390, `${width} px`);
  });

  it('shows the chart of an example, and opens its text in the playground', async () => {
    const page = await open('tutorial/first-experiment');
    const chart = page.locator('.result img').first();
    await chart.scrollIntoViewIfNeeded();
    await chart.evaluate((image: HTMLImageElement) => image.decode());
    await page.getByRole('link', { name: 'Open in the playground' }).first().click();
    await page.locator('.cm-line', { hasText: 'topology pod' }).waitFor();
    await page.locator('.cm-line', { hasText: 'experiment first' }).waitFor();
  });
});
