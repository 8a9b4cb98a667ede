/** Finds a line again after edits of its text. */
import { diffArrays } from 'diff';

const trimmedLines = (text: string): string[] => text.split(/\r\n?|\n/).map((line) => line.trim());

/** Lines count from 1. Returns `undefined` if the line was removed, or replaced by another number of lines. */
export function followLine(before: string, after: string, line: number): number | undefined {
  const parts = diffArrays(trimmedLines(before), trimmedLines(after));
  let linesBefore = 0;
  let linesAfter = 0;
  for (const [index, { added, removed, count }] of parts.entries()) {
    if (!added && line <= linesBefore + count) {
      const next = parts.at(index + 1);
      return !removed || (next?.added && next.count === count) ? linesAfter + line - linesBefore : undefined;
    }
    if (!added) linesBefore += count;
    if (!removed) linesAfter += count;
  }
  return undefined;
}
