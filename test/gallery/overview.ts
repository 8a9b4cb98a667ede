/** The tables with one row per method, at the start of the gallery and in the README. */
import { markdownTable } from '../../runtime/base/text/markdown-text.ts';
import { slugOf } from '../../scripts/site/slug.mjs';
import { type Claim, controlsIn, type Paper, publishedIn } from './paper.ts';

const COUNT_TITLES = ['tested claims that hold', 'failed controls'];

export interface JudgedPaper {
  readonly paper: Paper;
  readonly claims: readonly Claim[];
}

export const overviewTable = (papers: readonly JudgedPaper[]): string =>
  markdownTable(['method', 'main claim', 'our result', ...COUNT_TITLES, 'source of our rule'], papers.map(overviewRow));

/** `gallery` is the path of the gallery's page. */
export const methodsTable = (papers: readonly JudgedPaper[], gallery: string): string =>
  markdownTable(
    ['method', 'purpose', 'starting point'],
    papers.map(({ paper }) => [
      `[${paper.method}](${gallery}#${slugOf(paper.method)})`,
      paper.purpose,
      paper.templates.map((name) => `[\`${name}\`](templates/${name}.syncline)`).join(', '),
    ]),
  );

function overviewRow({ paper: { method, rule }, claims }: JudgedPaper): readonly string[] {
  const mainClaims = publishedIn(claims).filter(({ isMain }) => isMain);
  if (mainClaims.length !== 1) throw new Error(`expected one main claim of ${method}, found ${mainClaims.length}`);
  const [main] = mainClaims;
  const nRefuted = publishedIn(claims).filter(({ verdict }) => verdict.text === 'counterexample').length;
  return [
    `[${method}](#${slugOf(method)})`,
    `${main.claim} Paper: ${main.paper}.`,
    `**${main.verdict.text}**: ${main.ours}`,
    `${fractionHolding(claims)}${nRefuted > 0 ? `; ${nRefuted} with a counterexample` : ''}`,
    failedControls(claims),
    rule.detail ? `${rule.source} (${rule.detail})` : rule.source,
  ];
}

function fractionHolding(claims: readonly Claim[]): string {
  const tested = publishedIn(claims).filter(({ experiments }) => experiments.length > 0);
  return `${tested.filter(holds).length}/${tested.length}`;
}

function failedControls(claims: readonly Claim[]): string {
  const controls = controlsIn(claims);
  if (controls.length === 0) return '-';
  return `${controls.filter((control) => !holds(control)).length}/${controls.length}`;
}

const holds = ({ verdict }: Claim): boolean => verdict.text.startsWith('holds');
