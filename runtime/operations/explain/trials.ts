/** The changes that can be tried on a point, and the rule that names causes among them. */
import type { BoundKind, TopologyDescriptor } from '../../api/descriptor.ts';
import {
  type CableChange,
  type Change,
  type Explanation,
  type ExplanationProgress,
  isCableChange,
  MAX_SIMULATIONS,
  MIN_GAIN,
  type SettingChange,
  type UntriedChange,
} from '../../api/explanation.ts';
import type { Network } from '../../api/network.ts';
import type { LinkColumns } from '../collective/link-use.ts';
import { failed, failureOf, type PointResult } from '../point-result.ts';
import type { Prepared } from '../prepare.ts';
import type { CableLinks } from './cables.ts';

export const FACTORS = { bandwidth: 2, latency: 0.5 } as const;
/** The cause is the smallest set of cables that gives this fraction of the largest gain of its kind. */
const ENOUGH = 0.4;
/** Smaller gains are errors of the engines' clocks, or of NCCL's times, which have nine digits. */
const NOISE = 1e-8;

export type CableSet = Pick<CableChange, 'kind' | 'selection' | 'cables'>;

export interface Trial {
  readonly change: CableSet | Pick<SettingChange, 'kind'>;
  run(): Prepared<Pick<CableChange, 'time' | 'algorithm'>>;
}

/** A point that has run. */
export interface Baseline extends Pick<Explanation, 'nSteps' | 'untried' | 'nOtherRanks'> {
  readonly result: Extract<PointResult, { ok: true }>;
  /** For a placed job, the whole network. */
  readonly topology: BoundKind<TopologyDescriptor>;
  readonly network: Network;
  readonly cables: CableLinks;
  /** Per cable. */
  readonly levels: readonly string[];
  readonly use: LinkColumns;
  /** Absent if single cables cannot be changed. */
  trialOf?(set: CableSet): Trial;
  /** Most important first. The set of all cables precedes the other sets of its kind. */
  readonly trials: readonly Trial[];
}

/** `time` is the unchanged time in s. */
export function runTrials(
  trials: readonly Trial[],
  time: number,
  onProgress?: (progress: ExplanationProgress) => void,
): Pick<Explanation, 'changes' | 'untried' | 'nSimulations'> {
  const changes: Change[] = [];
  const untried = new Map<Change['kind'], UntriedChange>();
  let remaining = time > 0 ? [...trials] : [];
  let done = 1;
  for (; done < MAX_SIMULATIONS && remaining.length > 0; done++) {
    onProgress?.({ done, total: Math.min(MAX_SIMULATIONS, done + remaining.length) });
    const trial = remaining.shift()!;
    const { kind } = trial.change;
    const outcome = attempt(trial);
    if (!outcome.ok) {
      untried.set(kind, { reason: 'refused', kind, message: outcome.failure.message });
      continue;
    }
    const gain = 1 - outcome.value.time / time;
    const change = { ...trial.change, ...outcome.value, gain: Math.abs(gain) < NOISE ? 0 : gain, isCause: false };
    changes.push(change);
    if (isCableChange(change) && change.selection === 'all' && Math.abs(gain) < MIN_GAIN)
      remaining = remaining.filter((other) => other.change.kind !== kind);
  }
  onProgress?.({ done, total: done });
  return { changes: withCauses(changes), untried: [...untried.values()], nSimulations: done };
}

function attempt({ run }: Trial): ReturnType<Trial['run']> {
  try {
    return run();
  } catch (error) {
    return failed(failureOf(error));
  }
}

const sizeOf = (change: Change): number => (isCableChange(change) ? change.cables.length : 0);

/** Also sorts the changes by kind and size. */
function withCauses(changes: readonly Change[]): readonly Change[] {
  return [...new Set(changes.map(({ kind }) => kind))].flatMap((kind) => {
    const own = changes.filter((change) => change.kind === kind);
    own.sort((a, b) => sizeOf(a) - sizeOf(b) || b.gain - a.gain);
    const needed = Math.max(MIN_GAIN, ...own.map(({ gain }) => ENOUGH * gain));
    const cause = own.find(({ gain }) => gain >= needed);
    return own.map((change) => ({ ...change, isCause: change === cause }));
  });
}
