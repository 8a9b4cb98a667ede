/** Writes the number of seeds of an experiment. */
import type { OffsetEdit } from '../../../runtime/api/write-request.ts';
import * as ast from '../../generated/ast.ts';
import { settingIn } from '../../semantics/lines/setting-in.ts';
import { appendLines } from './append-lines.ts';

export const repeatEdits = (text: string, experiment: ast.Experiment, repeat: number): readonly OffsetEdit[] =>
  [...budgetEdits(experiment, repeat), repeatEdit(text, experiment, repeat)].sort((a, b) => a.start - b.start);

/** Each seed counts as a run, so a budget for exactly one grid must grow to still cover it. */
function budgetEdits({ statements }: ast.Experiment, repeat: number): readonly OffsetEdit[] {
  const [grid, other] = statements.filter(ast.isVary).filter(({ searched }) => searched);
  const count = other ? undefined : grid?.values.count;
  const budget = statements.filter(ast.isGoal).find(({ inRuns }) => inRuns)?.budget;
  if (!ast.isNumberLiteral(count) || !ast.isNumberLiteral(budget) || count.value !== budget.value) return [];
  const { offset, end } = budget.$cstNode!;
  return [{ start: offset, end, text: String(repeat * Number(count.value)) }];
}

function repeatEdit(text: string, experiment: ast.Experiment, repeat: number): OffsetEdit {
  const line = `repeat ${repeat}`;
  const written = settingIn(experiment, 'repeat')?.$cstNode;
  return written ? { start: written.offset, end: written.end, text: line } : appendLines(text, experiment, [line]);
}
