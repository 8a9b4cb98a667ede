/** Oracles that compare runs with each other. They need no reference values, and miss errors that both runs share. */
import type { Metrics } from '../../../runtime/api/run.ts';
import { EQUIVALENT, FEATURES, type Feature } from './features.ts';
import { type Case, has, type Outcome, outcomeOf } from './outcomes.ts';

export interface Violation extends Case {
  readonly oracle: 'fails' | 'ignored' | 'not neutral' | 'faster' | 'impossible' | 'twins differ';
  /** The feature that was added, or the method or feature that should be equal. */
  readonly subject: string;
  readonly detail: string;
  /** The change of `bytesSent` by the added feature. */
  readonly addedBytes?: number;
}

const METRICS = ['loss', 'elapsedTime', 'bytesSent'];

const differing = (a: Metrics, b: Metrics): readonly string[] =>
  METRICS.filter((name) => Math.abs(Number(a[name]) - Number(b[name])) > 1e-7 * Math.abs(Number(a[name])));

const changesOf = (a: Metrics, b: Metrics): string =>
  differing(a, b)
    .map((name) => `${name} ${a[name]?.toPrecision(7)} -> ${b[name]?.toPrecision(7)}`)
    .join('; ');

/** Whether the simulated times decide which gradients are used. */
export const followsClock = (one: Case): boolean =>
  has(one, 'async', 'ssp', 'backup') || /adPsgd|writtenPair|writtenDeadline/.test(one.method);

function judgeEffect(one: Case, { name, effect }: Feature, before: Outcome, after: Outcome): readonly Violation[] {
  if (!before.metrics || !after.metrics) return [];
  const changed = differing(before.metrics, after.metrics);
  const isExplained = after.messages.some((message) => !before.messages.includes(message));
  const keepsLoss = ['slower', 'changesTime', 'keepsLoss'].includes(effect) && !followsClock(one);
  const oracles: Violation['oracle'][] = [];
  if (['changes', 'slower', 'changesTime'].includes(effect) && changed.length === 0 && !isExplained)
    oracles.push('ignored');
  if (effect === 'neutral' ? changed.length > 0 : keepsLoss && changed.includes('loss')) oracles.push('not neutral');
  if (
    effect === 'slower' &&
    changed.includes('elapsedTime') &&
    after.metrics.elapsedTime! < before.metrics.elapsedTime!
  )
    oracles.push('faster');
  const detail = changesOf(before.metrics, after.metrics);
  const addedBytes = after.metrics.bytesSent! - before.metrics.bytesSent!;
  return oracles.map((oracle) => ({ ...one, oracle, subject: name, detail, addedBytes }));
}

/** `twin`: the same method, written in another way. */
export async function violationsOf(one: Case, twin?: string): Promise<readonly Violation[]> {
  const outcome = await outcomeOf(one);
  const { metrics, failure, impossible = [] } = outcome;
  if (failure) return [{ ...one, oracle: 'fails', subject: '', detail: failure }];
  if (!metrics) return [];
  const violations = impossible.map((detail): Violation => ({ ...one, oracle: 'impossible', subject: '', detail }));
  const equals = new Map<string, Case>(twin ? [[twin, { ...one, method: twin }]] : []);
  for (const feature of one.features) {
    const others = one.features.filter((other) => other !== feature);
    violations.push(...judgeEffect(one, feature, await outcomeOf({ ...one, features: others }), outcome));
    const equivalent = FEATURES.find(({ name }) => name === EQUIVALENT[feature.name]);
    if (equivalent && !others.includes(equivalent))
      equals.set(equivalent.name, { ...one, features: [...others, equivalent] });
  }
  for (const [subject, equal] of equals) {
    const detail = changesOf((await outcomeOf(equal)).metrics ?? metrics, metrics);
    if (detail) violations.push({ ...one, oracle: 'twins differ', subject, detail });
  }
  return violations;
}
