/** Writes the number of seeds of an experiment. */
import type { OffsetEdit } from '../../../runtime/api/write-request.ts';
import type * as ast from '../../generated/ast.ts';
import { settingIn } from '../../semantics/lines/setting-in.ts';
import { appendLines } from './append-lines.ts';

export function repeatEdit(text: string, experiment: ast.Experiment, repeat: number): OffsetEdit {
  const line = `repeat ${repeat}`;
  const written = settingIn(experiment, 'repeat')?.$cstNode;
  return written ? { start: written.offset, end: written.end, text: line } : appendLines(text, experiment, [line]);
}
