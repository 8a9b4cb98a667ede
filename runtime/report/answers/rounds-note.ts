/** Each call of a method that sends to neighbours is a round, so equal methods can differ in their rounds. A note shows this. */

import { extent } from 'simple-statistics';
import type { Note } from '../../api/note.ts';
import { isOperation, stopConditionOf } from '../../api/operations.ts';
import { namesRead } from '../../base/expr/walk.ts';
import { groupBy } from '../../base/group-by.ts';
import { descriptionNote, warningNote } from '../../base/notes/note.ts';
import { andList } from '../../base/text/and-list.ts';
import type { Study } from '../comparison/study.ts';
import { createNames } from '../looks/point-names.ts';
import { finishedPoints } from '../results/finished-points.ts';
import { resultExpressions } from '../table/asked-columns.ts';
import { quoted, rounded } from './words.ts';

const ROUNDS = 'communicationRounds';
const MAX_NAMED = 12;

/** Empty unless rounds are a budget or a compared value, and methods differ in their rounds per step. */
export function notesOnRounds({ planned, results, lines }: Study): readonly Note[] {
  const { run, columns, watches } = planned;
  if (!isOperation('train', run)) return [];
  const until = stopConditionOf(run);
  const positions = ['budget' in run.stop ? run.stop.budget : undefined, ...watches.map(({ at }) => at)];
  const isRead = namesRead([...resultExpressions(planned), ...(until ? [until] : [])], columns).has(ROUNDS);
  if (!isRead && !positions.some((position) => position?.axis === ROUNDS)) return [];
  const methods = lines.flatMap(({ role, axes }) => (role === 'method' ? axes.map(({ name }) => name) : []));
  if (methods.length === 0) return [];
  const nameOf = createNames(results, methods);
  const rates = finishedPoints(results).flatMap(({ point, runs }) => {
    const [rounds, steps] = [ROUNDS, 'steps'].map((name) =>
      runs.reduce((sum, { metrics }) => sum + Number(metrics[name]), 0),
    );
    return Number.isFinite(rounds / steps) ? [{ point, rate: rounds / steps }] : [];
  });
  const named = [...groupBy(rates, ({ point }) => nameOf(point))].map(([name, own]) => ({
    name,
    rate: [...new Set(extent(own.map(({ rate }) => rate)).map((rate) => rounded(rate)))].join(' to '),
  }));
  if (new Set(named.map(({ rate }) => rate)).size < 2) return [];
  const listed = named.slice(0, MAX_NAMED).map(({ name, rate }) => `${rate} for ${quoted(name)}`);
  const more = named.length > MAX_NAMED ? [`others for ${named.length - MAX_NAMED} more`] : [];
  const isSplit = rates.some(({ rate }) => rate > 1);
  const text = `the rounds per step are ${andList([...listed, ...more])}`;
  return [
    isSplit
      ? warningNote(
          'training/rounds-per-step',
          `${text}; each exchange counts as a round, also of one layer or one number`,
        )
      : descriptionNote('training/rounds-per-step', text),
  ];
}
