/**
 * Takes the screenshots and the film of the docs in the packaged extension: `npm run package`, then `npm run pictures`.
 * `npm run pictures -- steps debugger` takes only these. It needs ffmpeg.
 */
import { statSync } from 'node:fs';
import * as path from 'node:path';
import { startCodeServer } from './harness/code-server.ts';
import { startBrowser } from './harness/workbench.ts';
import { EDITING } from './pictures/editing.ts';
import { FILM } from './pictures/film.ts';
import { NETWORKS } from './pictures/networks.ts';
import { RESULTS } from './pictures/results.ts';
import { openStage, type Picture, type Stage } from './pictures/stage.ts';

const PICTURES = [...NETWORKS, ...RESULTS, ...EDITING, FILM];
const nameOf = ({ file }: Picture): string => path.parse(file).name;

/** Returns whether it succeeded. A failure leaves a screenshot of the window in out/shots. */
async function take(picture: Picture, stage: Stage): Promise<boolean> {
  try {
    await stage.page.setViewportSize(picture.viewport);
    await picture.take(stage, picture.file);
    console.log(`${picture.file}: ${Math.round(statSync(picture.file).size / 1000)} kB`);
    return true;
  } catch (error) {
    const screenshot = `out/shots/failure-${nameOf(picture)}.png`;
    console.error(`${picture.file} failed; see ${screenshot}\n`, error);
    await stage.page.screenshot({ path: screenshot }).catch(console.error);
    return false;
  }
}

const names = process.argv.slice(2);
const known = PICTURES.map(nameOf);
const unknown = names.find((name) => !known.includes(name));
if (unknown !== undefined) {
  console.error(`there is no picture \`${unknown}\`; choose from ${known.join(', ')}`);
  process.exit(2);
}
const chosen = PICTURES.filter((picture) => names.length === 0 || names.includes(nameOf(picture)));

const browser = await startBrowser();
const server = await startCodeServer({ vsix: path.resolve('dist/syncline.vsix') });
let stage: Stage | undefined;
try {
  let isReusable = false;
  for (const picture of chosen) {
    if (stage && isReusable && !picture.ownWindow) await stage.workbench.command('View: Close All Editors');
    else {
      await stage?.close();
      stage = await openStage(server, browser, picture);
    }
    const isTaken = await take(picture, stage);
    if (!isTaken) process.exitCode = 1;
    isReusable = isTaken && !picture.ownWindow;
  }
} finally {
  await stage?.close();
  await browser.close();
  await server.stop();
}
