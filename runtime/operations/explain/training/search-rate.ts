/**
 * Follows a learning rate in its better direction, with one seed.
 *
 * A quarter and 2.5 times the rate run first. While the best rate is the lowest or the highest, the search continues by
 * factors of ten, at most five times. If nothing learns, it goes down, and if the loss does not move, up. It ends with
 * a third and three times the best rate, or with half and 1.6 times the given rate if that leads. If other seeds do not
 * confirm the winner, or if it harms the test loss, a lower rate is tried.
 */
import { MIN_SEEDS, type ProposedChange } from '../../../api/training-explanation.ts';
import { formatQuantity } from '../../../base/units/format.ts';
import { levelGain } from './gains.ts';
import type { Rerun } from './read-rerun.ts';
import type { Reruns } from './reruns.ts';

const MAX_DECADES = 5;
/** Enough to confirm three changes. */
const RESERVED_RUNS = 3 * (MIN_SEEDS - 1);
/** A loss that stays this close to its start, on a `LossScale`, has not moved. */
const FLAT = 1e-4;

interface TriedRate {
  readonly rate: number;
  readonly run: Rerun;
  /** Absent for the given rate. */
  readonly change?: ProposedChange;
}

export const rateOf = ({ edits: [{ value }] }: ProposedChange): number => Number(value);

const learns = ({ start, tail, outcome }: Rerun): boolean => tail < start || outcome.reached;
const isFlat = ({ samples, start, outcome }: Rerun): boolean =>
  samples.length > 0 && !outcome.reached && samples.every(({ level }) => Math.abs(level - start) < FLAT);

/** `screened` are the changes of one rate that have run with the seed of `unchanged`. Returns all its changes, best first. */
export async function searchRate(
  reruns: Reruns,
  screened: readonly ProposedChange[],
  unchanged: Rerun,
): Promise<ProposedChange[]> {
  const given = Number(screened[0].edits[0].given);
  const changes = [...screened];
  const rates = (): number[] => [given, ...changes.map(rateOf)];

  /** Runs that learn nothing are equal. The lowest rate then counts as the best. */
  function ranking(): TriedRate[] {
    const tried = reruns
      .judge()
      .filter(({ change }) => changes.includes(change))
      .map(({ change, runs: [run] }) => ({ rate: rateOf(change), run, change }));
    return [{ rate: given, run: unchanged }, ...tried].sort((a, b) => levelGain([a.run, b.run]) || a.rate - b.rate);
  }

  async function tryRates(next: readonly number[]): Promise<void> {
    const added = next.slice(0, Math.max(0, reruns.nLeft() - RESERVED_RUNS)).map((rate) => withRate(screened[0], rate));
    changes.push(...added);
    await reruns.run(added, { seed: unchanged.outcome.seed, repeat: 1 });
  }

  for (let decade = 0; decade < MAX_DECADES; decade++) {
    const next = nextDecade(ranking(), Math.min(...rates()), Math.max(...rates()));
    if (next === undefined) break;
    await tryRates([next]);
  }
  const [best] = ranking();
  const isNew = (next: number): boolean => rates().every((rate) => Math.max(rate / next, next / rate) > 2);
  // If the given rate leads, a better one can lie between it and an unstable one.
  const refined = best.change ? [best.rate / 3, best.rate * 3].filter(isNew) : [given / 2, given * 1.6];
  if (learns(best.run)) await tryRates(refined);
  return ranking().flatMap(({ change }) => change ?? []);
}

/** `undefined` if the best rate lies between two others, or if the rate makes no difference. */
function nextDecade(ranking: readonly TriedRate[], lowest: number, highest: number): number | undefined {
  if (ranking.length < 2) return undefined;
  if (ranking.every(({ run }) => isFlat(run))) return highest * 10;
  const [best, second] = ranking;
  if (learns(best.run) && levelGain([second.run, best.run]) === 0) return undefined;
  if (best.rate === lowest) return lowest / 10;
  return best.rate === highest ? highest * 10 : undefined;
}

function withRate(change: ProposedChange, rate: number): ProposedChange {
  const value = Number(rate.toPrecision(2));
  const label = change.label.replace(`: ${formatQuantity(rateOf(change), '')}`, `: ${formatQuantity(value, '')}`);
  return { ...change, label, edits: [{ ...change.edits[0], value }] };
}
