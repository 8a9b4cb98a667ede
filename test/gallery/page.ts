/** The sections and figures of the gallery, computed from the stored runs. */
import { readFileSync } from 'node:fs';
import { withTables } from '../../cli/reference/formats-page.ts';
import { chartSvg } from '../../runtime/charts/files/chart-svg.ts';
import { locate } from './experiments.ts';
import { link } from './format.ts';
import { methodsTable, overviewTable } from './overview.ts';
import type { Claim, ExperimentName, Paper } from './paper.ts';
import { PAPERS } from './papers/index.ts';
import { FOLDER, type PaperRuns, readRuns, storedChart, valuesIn } from './stored-runs.ts';

export const GALLERY = 'docs/evidence/gallery.md';

/** cm */
const FIGURE_WIDTH = 15;
const HEAD = ['claim', 'paper', 'ours', 'experiment', 'verdict'];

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
  const rows = [HEAD, HEAD.map(() => '---'), ...claimsOf(paper).map((claim) => rowOf(paper, claim))];
  return [
    `## ${method}`,
    `${venue}; ${link('example', example)}, [stored runs](gallery/${example}.json). ${setting} The figure is from ${linkTo(paper, paper.figure.experiment)}.`,
    imageOf(paper),
    rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
    [...notes, ...limits, ...(checks ? [`**Checks.** ${checks}`] : [])].map((text) => `- ${text}`).join('\n'),
  ].join('\n\n');
}

function linkTo(paper: Paper, name: ExperimentName): string {
  const { file, experiment } = locate(paper, name);
  return `[${experiment}](../../examples/${file})`;
}

function rowOf(paper: Paper, claim: Claim): readonly string[] {
  const links = claim.experiments.map((name) => linkTo(paper, name));
  return [claim.claim, claim.paper, claim.ours, links.join(', '), `**${claim.verdict.text}**`];
}
