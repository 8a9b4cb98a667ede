/** Writes a summary table as text. A star marks the best values. */
import stringWidth from 'string-width';
import { plainText } from '../../driver/plain-text.ts';
import { unicodeText } from '../../runtime/charts/drawing/text-spans.ts';
import { wrappedText } from '../../runtime/charts/drawing/wrapped-text.ts';
import type { SummaryTable } from '../../runtime/charts/tables/summary-table.ts';

/** `width` wraps the note. */
export function drawSummary(
  { rows, groupStarts, note }: SummaryTable,
  width = Number.POSITIVE_INFINITY,
): readonly string[] {
  const texts = rows.map((row) =>
    row.map(({ text, isBest }) => `${plainText(unicodeText(text))} ${isBest ? '*' : ' '}`),
  );
  const widths = texts[0].map((_, c) => texts.reduce((widest, row) => Math.max(widest, stringWidth(row[c])), 0));
  const padded = (text: string, c: number): string => {
    const blanks = ' '.repeat(widths[c] - stringWidth(text));
    return c === 0 ? text + blanks : blanks + text;
  };
  const lines = texts.flatMap((row, r) => [...(groupStarts.includes(r) ? [''] : []), row.map(padded).join('  ')]);
  return [...lines, ...wrappedText(plainText(unicodeText(note)), width - 2, stringWidth)].map((line) =>
    `  ${line}`.trimEnd(),
  );
}
