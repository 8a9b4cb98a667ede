/** Adds lines at the end of an experiment, with its indentation and line breaks. */
import type { OffsetEdit } from '../../../runtime/api/write-request.ts';
import type * as ast from '../../generated/ast.ts';

export function appendLines(text: string, { $cstNode }: ast.Experiment, lines: readonly string[]): OffsetEdit {
  const end = $cstNode!.end - 1;
  const start = text.slice(0, end).trimEnd().length;
  const newLine = text.includes('\r\n') ? '\r\n' : '\n';
  const indent = /\n([ \t]+)\S/.exec($cstNode!.text)?.[1] ?? '  ';
  const gap = text.slice(start, end);
  return {
    start,
    end,
    text: lines.map((line) => newLine + indent + line).join('') + (gap.includes('\n') ? gap : newLine),
  };
}
