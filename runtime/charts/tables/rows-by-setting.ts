/** Orders the rows of a search for people, who look for a setting. The report has them in the order of the trials. */
import type { Cell, ExperimentReport } from '../../api/report.ts';

/** The indices of the rows. Numbers ascend, and components keep the order in which they first occur. */
export function placesBySetting({
  axes,
  rows,
  searches,
}: Pick<ExperimentReport, 'axes' | 'rows' | 'searches'>): number[] {
  const places = [...rows.keys()];
  if (!searches) return places;
  // The axes that separate searches come before the searched ones.
  const isVaried = (name: string): boolean => Object.hasOwn(searches[0]?.at ?? {}, name);
  const names = axes.map(({ name }) => name).sort((a, b) => Number(isVaried(b)) - Number(isVaried(a)));
  const ranks = names.map((name) => {
    const cells = rows.map((row): Cell | undefined => row[name]);
    const firsts = new Map([...new Set(cells)].map((cell, rank) => [cell, rank]));
    return cells.map((cell) => (typeof cell === 'number' ? cell : Number(firsts.get(cell))));
  });
  return places.sort((a, b) => ranks.reduce((order, column) => order || column[a] - column[b], 0));
}
