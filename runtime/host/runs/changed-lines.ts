/** The lines in which two texts differ, without changes of spaces, for the comparison of two runs. */

export interface ChangedLine {
  readonly isNew: boolean;
  readonly text: string;
}

/**
 * The comparison takes time in proportion to the product of both lengths, without equal lines at the start and at the
 * end.
 */
const MOST_CELLS = 4_000_000;

/**
 * In the order of the texts; removed lines are before those that replace them. `undefined` if the texts are too long
 * and different.
 */
export function changedLines(before: string, after: string): readonly ChangedLine[] | undefined {
  const [a, b] = [linesOf(before), linesOf(after)];
  while (a.length > 0 && a[0] === b[0]) for (const lines of [a, b]) lines.shift();
  while (a.length > 0 && a.at(-1) === b.at(-1)) for (const lines of [a, b]) lines.pop();
  if (a.length * b.length > MOST_CELLS) return undefined;
  // Length of the longest common part of the lines from i and from j on.
  const common = Array.from({ length: a.length + 1 }, () => new Uint32Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--)
      common[i][j] = a[i] === b[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  }
  const changed: ChangedLine[] = [];
  let [i, j] = [0, 0];
  while (i < a.length || j < b.length) {
    if (i < a.length && a[i] === b[j]) {
      i++;
      j++;
    } else if (j === b.length || (i < a.length && common[i + 1][j] >= common[i][j + 1]))
      changed.push({ isNew: false, text: a[i++] });
    else changed.push({ isNew: true, text: b[j++] });
  }
  return changed;
}

const linesOf = (text: string): string[] =>
  text
    .split(/\r\n|\r|\n/)
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter((line) => line !== '');
