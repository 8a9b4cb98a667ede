/** States the defaults behind the parts of memory and the pipeline bubble, if an experiment reads these metrics. */
import type { KindValue } from '../../api/expr.ts';
import type { Note } from '../../api/note.ts';
import { isOperation } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import { beforeRun } from '../../base/expr/before-run.ts';
import { evaluate } from '../../base/expr/evaluate.ts';
import { namesRead } from '../../base/expr/walk.ts';
import { descriptionNote } from '../../base/notes/note.ts';
import { counted, quoted } from '../answers/words.ts';
import { type FinishedPoint, labelsOf } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
import { resultExpressions } from '../table/asked-columns.ts';

const MAX_NAMED = 3;

export function planAssumptions(
  experiment: Experiment,
  results: Results,
  points: readonly FinishedPoint[],
): readonly (Note | undefined)[] {
  const read = namesRead(resultExpressions(experiment), experiment.columns);
  return [memoryNote(experiment, points, read), read.has('bubbleTime') ? splitNote(points, results) : undefined];
}

function memoryNote(experiment: Experiment, points: readonly FinishedPoint[], read: Set<string>): Note | undefined {
  const { run } = experiment;
  if (!isOperation('pretrain', run) || !(read.has('gradientMemory') || read.has('weightMemory'))) return undefined;
  const { scopeAt } = beforeRun(experiment);
  const layouts = points.map(({ point, runs }) => ({
    ...(evaluate(run.division, scopeAt(point)) as KindValue),
    replicas: runs[0].batch?.split?.replicas ?? 1,
  }));
  const hasFp32 = layouts.some(({ args }) => args.gradients === 'fp32' && !args.lora);
  const gathers = layouts.some(({ args, replicas }) => args.zero === 3 && args.shard !== 1 && replicas > 1);
  const clauses = [
    ...(hasFp32 && read.has('gradientMemory')
      ? ['`gradientMemory` counts fp32 gradients, unless you write `gradients: bf16`.']
      : []),
    ...(gathers && read.has('weightMemory') ? ['With `zero: 3`, `weightMemory` includes two gathered layers.'] : []),
  ];
  return clauses.length > 0 ? descriptionNote('plan/memory-parts', clauses.join(' ')) : undefined;
}

/** The points with most replicas are named first, because a batch is easily taken for the micro-batches of one. */
function splitNote(points: readonly FinishedPoint[], results: Results): Note | undefined {
  const labels = labelsOf(points, results);
  const splits = points
    .flatMap(({ runs: [{ batch }] }, i) => (batch?.split ? { ...batch.split, label: labels[i] } : []))
    .sort((a, b) => b.replicas - a.replicas);
  const texts = splits.map(
    ({ replicas, microBatches }) =>
      `${counted(replicas, 'replica')} × ${microBatches} micro-batch${microBatches === 1 ? '' : 'es'}`,
  );
  if (texts.length === 0) return undefined;
  const named = [...new Set(texts)]
    .slice(0, MAX_NAMED)
    .map((text) => `${text} with ${quoted(splits[texts.indexOf(text)].label)}`);
  const more = texts.length > named.length ? ` (${named.length} of ${texts.length} points)` : '';
  const listed = `${named.join('; ')}${more}`;
  return descriptionNote('plan/micro-batches', `A step has ${named.length === 1 ? texts[0] : listed}.`);
}
