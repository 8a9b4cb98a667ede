/** Gives the kinds of a training the length of its run, where they take it as a default. */
import type { BoundKind, Catalog, TopologyDescriptor } from '../../api/descriptor.ts';
import type { Metrics, TrainSpec } from '../../api/run.ts';
import { needsRunLength, withRunLength } from '../../bodies/with-run-length.ts';
import type { TrainedParts } from '../../training/methods/check-fit.ts';
import { type StatedLength, trainingUsage } from '../../training/methods/training-usage.ts';
import { failed, type RunFailure } from '../point-result.ts';
import { type Prepared, prepareKind } from '../prepare.ts';

const PARTS = ['problem', 'optimizer', 'workers'] as const;

type Kinds = Pick<TrainSpec, (typeof PARTS)[number] | 'topology'> & Partial<Pick<TrainSpec, 'stop'>>;

export function statedLength(stop: TrainSpec['stop'] | undefined): StatedLength {
  if (!stop || stop.until || stop.budget) return { isLimit: true };
  return stop.epochs === undefined ? { steps: stop.maxSteps, isLimit: false } : { epochs: stop.epochs, isLimit: false };
}

/** `assumedSteps` is present if a kind has needed the length. */
export function withRunLengths<K extends Kinds>(catalog: Catalog, kinds: K): Prepared<K & { assumedSteps?: number }> {
  if (!PARTS.some((part) => kinds[part] && needsRunLength(kinds[part], catalog))) return { ok: true, value: kinds };
  const bound: Record<string, unknown> = {};
  for (const part of [...PARTS, 'topology'] as const) {
    const prepared = kinds[part] && prepareKind(catalog, part, kinds[part]);
    if (prepared && !prepared.ok) return prepared;
    bound[part] = prepared?.value;
  }
  const network = bound.topology as BoundKind<TopologyDescriptor> | undefined;
  const parts = { ...bound, shape: network?.descriptor.shape(network.values) } as unknown as TrainedParts;
  const usage = trainingUsage(parts, statedLength(kinds.stop));
  let complete = { ...kinds, assumedSteps: usage.length?.steps };
  for (const part of PARTS) {
    const value = kinds[part] && withRunLength(kinds[part], usage, catalog);
    if (value && 'code' in value) return failed(value);
    complete = { ...complete, [part]: value };
  }
  return { ok: true, value: complete };
}

/** The steps of a number of epochs follow from facts, which an optimizer of a plugin may state wrongly. */
export function checkAssumedSteps(
  assumed: number | undefined,
  { stop, limit }: TrainSpec,
  { steps, diverged }: Metrics,
): RunFailure | undefined {
  if (assumed === undefined || stop.epochs === undefined || steps === assumed || diverged || limit) return undefined;
  const message = `a schedule has assumed that ${stop.epochs} epochs are ${assumed} steps, but they took ${steps}`;
  return { code: 'argument/missing', message: `${message}; state its \`steps\`` };
}
