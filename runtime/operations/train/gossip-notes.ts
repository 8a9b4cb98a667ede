/** Says when an aggregator moves the fixed point of gossip, which a comparison would otherwise charge to the robust rule. */
import type { TrainingParts } from '../../training/loop/start-training.ts';

const UNEQUAL_DEGREES =
  'the aggregator replaces the mixing weights, so workers with more neighbours count more; with unequal data, this alone raises the final loss';

export function notesOnGossip({ graph, optimizer, workers }: TrainingParts): readonly string[] {
  if (!workers?.descriptor.facts(workers.values).alters?.includes('aggregator')) return [];
  const { talks, applies } = optimizer.descriptor.facts(optimizer.values);
  if (!graph || talks !== 'neighbours' || !applies?.includes('aggregator')) return [];
  const isRegular = graph.start.every((start, node) => start === node * graph.start[1]);
  return isRegular ? [] : [UNEQUAL_DEGREES];
}
