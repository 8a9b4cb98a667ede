/** Joins the rows of all comparisons of the validation into one CSV file, which the site offers for download. */
import { readdirSync, readFileSync } from 'node:fs';

/** A CSV file per comparison, all with the same head. */
export const FOLDER_OF_ROWS = 'docs/evidence/rows';

/** The first column names the comparison. */
export function allRows(): string {
  const tables = readdirSync(FOLDER_OF_ROWS)
    .filter((file) => file.endsWith('.csv'))
    .sort()
    .map((file) => {
      const [head, ...rows] = readFileSync(`${FOLDER_OF_ROWS}/${file}`, 'utf8').trimEnd().split(/\r?\n/);
      return { id: file.slice(0, -'.csv'.length), head, rows };
    });
  const [{ head }] = tables;
  const other = tables.find((table) => table.head !== head);
  if (other) throw new Error(`expected the columns ${head} in ${other.id}.csv, found ${other.head}`);
  return [`comparison,${head}`, ...tables.flatMap(({ id, rows }) => rows.map((row) => `${id},${row}`)), ''].join('\n');
}
