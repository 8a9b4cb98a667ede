/** Splits the time of a training into its steps, and the computing, sending and waiting per step. This needs no rerun. */
import type { BusiestLink } from '../../../api/training.ts';
import type { TimeFactors } from '../../../api/training-explanation.ts';
import { sampleMean } from '../../../base/numbers/sample-mean.ts';
import { andList } from '../../../base/text/and-list.ts';
import { formatNumber } from '../../../base/units/format.ts';
import { areEqual } from '../../comparison/verdict.ts';
import { percentText, timeText } from '../words.ts';

export const ACTIVITIES = ['computing', 'sending', 'waiting'] as const;
export const FACTOR_METRICS = ['steps', 'elapsedTime', 'computeTime', 'exposedCommunication'] as const;
/** Smaller shares of the time are not mentioned. */
const MIN_SHARE = 0.005;

/** From the means over the metrics of some runs; `undefined` without simulated time. */
export function timeFactors(runs: readonly Readonly<Record<string, unknown>>[]): TimeFactors | undefined {
  if (runs.length === 0) return undefined;
  const [steps, time, computing, sending] = FACTOR_METRICS.map((name) =>
    sampleMean(runs.map((metrics) => Number(metrics[name] ?? 0))),
  );
  if (!(steps > 0 && time > 0)) return undefined;
  const waiting = time - computing - sending;
  return {
    steps,
    computing: computing / steps,
    sending: sending / steps,
    waiting: waiting > 1e-9 * time ? waiting / steps : 0,
    isStale: runs.some(({ staleness }) => Number(staleness) > 0),
  };
}

export const stepTime = ({ computing, sending, waiting }: TimeFactors): number => computing + sending + waiting;
export const totalTime = (factors: TimeFactors): number => factors.steps * stepTime(factors);

/** The activities that take time, with their fractions of it. */
export const sharesOf = (factors: TimeFactors): readonly (readonly [(typeof ACTIVITIES)[number], number])[] =>
  ACTIVITIES.map((name) => [name, factors[name] / stepTime(factors)] as const).filter(
    ([, share]) => share >= MIN_SHARE,
  );

/** `where` names the point. */
export function sharesText(factors: TimeFactors, where = ''): string {
  const shares = sharesOf(factors).map(([name, share]) => `${percentText(share)} ${name}`);
  return `A step takes ${timeText(stepTime(factors))}${where}: ${andList(shares)}.`;
}

export const busyLinkText = ({ name, utilization }: BusiestLink, where = ''): string =>
  `The busiest link is ${name}, busy for ${formatNumber(100 * utilization, 3)} % of the time${where}.`;

export interface NamedFactors extends TimeFactors {
  readonly name: string;
  /** Whether a run has diverged or missed its target. */
  readonly fallsShort: boolean;
}

/** Names are in backticks. */
export function factorsComparison(first: NamedFactors, second: NamedFactors): string {
  const [slow, fast] = totalTime(first) >= totalTime(second) ? [first, second] : [second, first];
  const ratio = (of: (factors: TimeFactors) => number, word: string): string => {
    const factor = formatNumber(of(slow) / of(fast), 3);
    return factor === '1' ? `equally ${word}` : `${factor} times as ${word}`;
  };
  const total = areEqual(totalTime(slow), totalTime(fast)) ? 'as long' : ratio(totalTime, 'long');
  const steps = `${ratio((factors) => factors.steps, 'many')} steps, each ${ratio(stepTime, 'long')}`;
  const differing = ACTIVITIES.filter(
    (name) => Math.abs(slow[name] - fast[name]) > 0.01 * Math.max(stepTime(slow), stepTime(fast)),
  ).map((name) => `${name} takes ${timeText(slow[name])} against ${timeText(fast[name])}`);
  const short = [slow, fast].filter(({ fallsShort }) => fallsShort).map(({ name }) => `\`${name}\``);
  return [
    short.length > 0 && `Runs of ${andList(short)} diverge or miss the target, so their time is no time to a result.`,
    `\`${slow.name}\` takes ${total} as \`${fast.name}\`: ${steps}.`,
    differing.length > 0 && `Per step, ${andList(differing)}.`,
    slow.isStale !== fast.isStale && 'With asynchronous workers, a step is a single gradient.',
  ]
    .filter(Boolean)
    .join(' ');
}
