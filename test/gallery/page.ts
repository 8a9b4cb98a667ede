/** The sections and figures of the gallery, computed from the stored runs. */
import { readFileSync } from 'node:fs';
import { withTables } from '../../cli/reference/formats-page.ts';
import { markdownTable } from '../../runtime/base/text/markdown-text.ts';
import { chartSvg } from '../../runtime/charts/files/chart-svg.ts';
import { locate } from './experiments.ts';
import { link } from './format.ts';
import { methodsTable, overviewTable } from './overview.ts';
import { type Claim, controlsIn, type ExperimentName, type Paper, publishedIn } from './paper.ts';
import { PAPERS } from './papers/index.ts';
import { FOLDER, type PaperRuns, readRuns, storedChart, valuesIn } from './stored-runs.ts';

export const GALLERY = 'docs/evidence/gallery.md';

/** cm */
const FIGURE_WIDTH = 15;
const RESULT_TITLES = ['ours', 'experiment', 'verdict'];

/** The text of the page, of each figure and of the README, by path. */
export function galleryFiles(): ReadonlyMap<string, string> {
  const papers = PAPERS.map(sectionOf).join('\n\n');
  const judged = PAPERS.map((paper) => ({ paper, claims: claimsOf(paper) }));
  const files = new Map([
    [GALLERY, withTables(readFileSync(GALLERY, 'utf8'), { methods: overviewTable(judged), papers })],
    ['README.md', withTables(readFileSync('README.md', 'utf8'), { methods: methodsTable(judged, GALLERY) })],
  ]);
  for (const paper of PAPERS) {
    const svg = chartSvg({ width: FIGURE_WIDTH, ...storedChart(paper) }, { isAlone: true });
    files.set(`${FOLDER}/${paper.example}.svg`, svg);
  }
  return files;
}

const imageOf = (paper: Paper): string => `![${storedChart(paper).title}](gallery/${paper.example}.svg)`;

export const claimsOf = (paper: Paper, runs: PaperRuns = readRuns(paper)): readonly Claim[] =>
  paper.claims(valuesIn(runs));

function sectionOf(paper: Paper): string {
  const { method, example, venue, setting, limits, checks } = paper;
  const notes = paper.notes?.(valuesIn(readRuns(paper))) ?? [];
  const claims = claimsOf(paper);
  const published = publishedIn(claims).map((one) => [one.claim, one.source, one.paper, ...resultCells(paper, one)]);
  const controls = controlsIn(claims).map((one) => [one.claim, ...resultCells(paper, one)]);
  return [
    `## ${method}`,
    `${venue}; ${link('example', example)}, [stored runs](gallery/${example}.json). ${setting} The figure is from ${linkTo(paper, paper.figure.experiment)}.`,
    imageOf(paper),
    markdownTable(['claim', 'source', 'paper', ...RESULT_TITLES], published),
    ...(controls.length > 0 ? ['### Our controls', markdownTable(['control', ...RESULT_TITLES], controls)] : []),
    '### Limits and checks',
    [...notes, ...limits, ...(checks ? [`**Checks.** ${checks}`] : [])].map((text) => `- ${text}`).join('\n'),
  ].join('\n\n');
}

function linkTo(paper: Paper, name: ExperimentName): string {
  const { file, experiment } = locate(paper, name);
  return `[${experiment}](../../examples/${file})`;
}

function resultCells(paper: Paper, claim: Claim): readonly string[] {
  const links = claim.experiments.map((name) => linkTo(paper, name));
  return [claim.ours, links.join(', '), `**${claim.verdict.text}**`];
}
