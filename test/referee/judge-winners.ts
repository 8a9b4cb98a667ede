/** Checks that the field `winner` of the JSON, the headline and the stars of the table agree. */
import type { ReportComparison } from '../../runtime/api/comparison.ts';
import type { Overview } from '../../runtime/report/overview/overview.ts';
import { type Evidence, isAt } from './evidence.ts';

export function judgeWinners(
  { headline = '', table }: Overview,
  { candidates, criteria: [main] }: ReportComparison,
  { report, expect }: Evidence,
): void {
  if (candidates.length === 0) return;
  const verdict = report.answer?.sentences?.find(({ statements }) => statements);
  const wins = verdict?.statements?.filter(({ kind }) => kind === 'wins').map(({ points }) => points[0]) ?? [];
  const cells = table?.rows.flatMap((row) => row.cells.slice(0, table.columns.length)) ?? [];
  for (const { at, winner, ranking, nLeaders } of main.conditions) {
    const isHere = (point = {}): boolean => isAt({ at: point }, at);
    const isFirst = (point = {}): boolean => isAt({ at: point }, ranking[0].point);
    const place = JSON.stringify(at);

    // Several leaders can share the stars, but a single leader has one only if it wins.
    const stars = cells.filter(({ point, mark }) => isHere(point) && mark === 'best');
    const hasOnlyStar = stars.length === 1 && isFirst(stars[0].point);
    if (nLeaders === 1 && cells.some(({ point }) => isFirst(point)))
      expect(winner ? hasOnlyStar : stars.length === 0, 'winner/stars', `${winner} and ${stars.length} at ${place}`);

    const isSaid = wins.some((point) => isHere(point) && isFirst(point));
    const nRivals = ranking.filter(({ shortfall }) => !shortfall).length - 1;
    // The only candidate with a result is named without the word that it wins.
    const isRight = winner ? isSaid || nRivals === 0 : !wins.some(isHere);
    expect(isRight, 'winner/headline', `${winner} at ${place}, but "${headline}"`);
  }
  if (main.nConditions > 1) return;
  const [{ winner }] = main.conditions;
  const isNamed = winner === undefined || headline.includes(`\`${winner}\``);
  expect(isNamed && verdict?.data?.winner === winner, 'winner/headline', `${winner}, but "${headline}"`);
}
