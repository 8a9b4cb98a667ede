/** Compares a text with its fixed version by lines, and formats only those that differ. */
import { diffArrays } from 'diff';
import type { FormatSource } from '../editor/formatting/format-source.ts';
import type { Edit } from '../syntax/source-tokens.ts';

/** With their line ends. */
const linesOf = (text: string): string[] => text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? [];

/** Replacements of whole lines that turn `before` into `after`, in the order of the text. */
export function lineEdits(before: string, after: string): Edit[] {
  const edits: Edit[] = [];
  let offset = 0;
  for (const { added, removed, value } of diffArrays(linesOf(before), linesOf(after))) {
    const lines = value.join('');
    const end = added ? offset : offset + lines.length;
    if (added || removed) {
      const adjacent = edits.at(-1)?.end === offset ? edits.pop() : undefined;
      edits.push({ start: adjacent?.start ?? offset, end, text: (adjacent?.text ?? '') + (added ? lines : '') });
    }
    offset = end;
  }
  return edits;
}

/** Keeps the existing line ends and blank lines. A text with syntax errors cannot be formatted. */
export function formatChangedLines(original: string, fixed: string, format: FormatSource): string {
  // The formatter changes only white space, so the gaps between the other characters correspond.
  const formattedGaps = format(fixed)?.split(/\S/);
  if (!formattedGaps) return fixed;
  const isChanged = new Uint8Array(fixed.length);
  for (const { start, end } of lineEdits(fixed, original)) isChanged.fill(1, start, end);
  let index = 0;
  return fixed.replace(/(\s*)(\S|$)/g, (_, gap: string, next: string, start: number) => {
    const formatted = formattedGaps[index++] ?? '';
    const isNextChanged = next !== '' && isChanged[start + gap.length] === 1;
    if (next !== '' && !/[\r\n]/.test(gap)) return (isNextChanged ? formatted : gap) + next;
    const trimmed = isChanged[start] ? gap.replace(/^[ \t]+/, '') : gap;
    const indentation = isNextChanged ? /[\r\n]( *)$/.exec(formatted)?.[1] : undefined;
    return (indentation === undefined ? trimmed : trimmed.replace(/[ \t]*$/, indentation)) + next;
  });
}
