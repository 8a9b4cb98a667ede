/** Writes the number of seeds of an experiment. */
import type { OffsetEdit } from '../../../runtime/api/write-request.ts';
import * as ast from '../../generated/ast.ts';
import { settingIn } from '../../semantics/lines/setting-in.ts';
import { appendLines } from './append-lines.ts';

export const repeatEdits = (text: string, experiment: ast.Experiment, repeat: number): readonly OffsetEdit[] =>
  [...budgetEdits(experiment, repeat), repeatEdit(text, experiment, repeat)].sort((a, b) => a.start - b.start);

/** Each seed counts as a run, so a budget for exactly one grid must grow to still cover it. */
function budgetEdits(experiment: ast.Experiment, repeat: number): readonly OffsetEdit[] {
  const { statements } = experiment;
  const [grid, other] = statements.filter(ast.isVary).filter(({ searched }) => searched);
  const count = grid && !other ? countOf(grid.values) : undefined;
  const budget = statements.filter(ast.isGoal).find(({ inRuns }) => inRuns)?.budget;
  const nSeeds = numberOf(settingIn(experiment, 'repeat')?.value) ?? 1;
  if (!count || !budget || ![count, count * nSeeds].includes(numberOf(budget) ?? 0)) return [];
  const { offset, end } = budget.$cstNode!;
  return [{ start: offset, end, text: String(repeat * count) }];
}

const numberOf = (node: ast.Expression | undefined): number | undefined =>
  ast.isNumberLiteral(node) ? Number(node.value) : undefined;

const countOf = ({ start, count }: ast.Range): number | undefined =>
  ast.isList(start) && start.iterations.length === 0 ? start.items.length : numberOf(count);

function repeatEdit(text: string, experiment: ast.Experiment, repeat: number): OffsetEdit {
  const line = `repeat ${repeat}`;
  const written = settingIn(experiment, 'repeat')?.$cstNode;
  return written ? { start: written.offset, end: written.end, text: line } : appendLines(text, experiment, [line]);
}
