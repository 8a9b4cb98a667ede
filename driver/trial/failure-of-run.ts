/** Says how one trial run has failed, from its result. */
import type { TrialFailure } from '../../language/background/trial-issues.ts';
import type { KindValue } from '../../runtime/api/expr.ts';
import type { Note } from '../../runtime/api/note.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { LARGE_LABELS } from '../../runtime/base/notes/data-note.ts';
import { NOT_FINITE } from '../../runtime/base/notes/non-finite-loss.ts';
import { notesOf } from '../../runtime/base/notes/note.ts';
import { UNCHANGED_WEIGHTS } from '../../runtime/base/notes/unchanged-weights.ts';
import { formatExponential, withCommas } from '../../runtime/base/units/format.ts';
import type { PointResult } from '../../runtime/operations/point-result.ts';
import { rounded } from '../../runtime/report/answers/words.ts';
import { startOfRise } from '../../runtime/report/cautions/risen-loss.ts';
import { targetOf } from '../../runtime/report/question/training-target.ts';
import { NO_MESSAGES } from '../../runtime/training/loop/measure-training.ts';
import { MIN_STEPS_FOR_PROGRESS } from '../../runtime/training/loop/observers/unchanged-weights.ts';
import { MEMORY_CODE } from '../../runtime/training/methods/check-memory.ts';

export interface RunFailure extends TrialFailure {
  /** Whether the run has ended normally, and has only made no progress. */
  readonly isMild?: true;
  /** Whether no step has changed a weight, which is a mistake at any learning rate. */
  readonly isStill?: true;
}

type Finished = Extract<PointResult, { readonly ok: true }>;

/** These failures depend on the machine. */
const MEMORY_CODES: readonly string[] = ['run/memory', MEMORY_CODE];

export function failureOfRun(
  result: PointResult,
  experiment: Experiment,
  optimizer: KindValue,
): RunFailure | undefined {
  if (!result.ok) {
    const { code, message, kept } = result.failure;
    return MEMORY_CODES.includes(code) ? undefined : { message, part: 'optimizer', fault: kept?.fault };
  }
  if (result.metrics.diverged) return divergenceOf(result, optimizer);
  // A warm-up, a long period or a decay can still change everything else.
  if (result.kept?.isStopped) return undefined;
  const notFinite = notesOf(result).find(({ code }) => code === NOT_FINITE);
  if (notFinite) return nonFiniteLossOf(result, notFinite);
  // Claims say what the author expects, as in a test that a method stays at the minimum.
  if (experiment.claims.length > 0) return undefined;
  if (hasNote(result, UNCHANGED_WEIGHTS)) {
    const message = `the weights never change in ${withCommas(result.metrics.steps ?? 0)} steps`;
    const hint = 'look for a factor of the update that starts at 0, such as a state or `norm(x)`';
    return { message, hint, part: 'optimizer', isMild: true, isStill: true };
  }
  const message = lackOfProgress(result, experiment);
  return message === undefined ? undefined : { message, part: 'optimizer', isMild: true };
}

function divergenceOf(result: Finished, optimizer: KindValue): RunFailure {
  const { metrics, kept } = result;
  const nonFiniteWeights = kept?.nonFiniteWeights;
  const step = withCommas(metrics.steps ?? 0);
  const message = nonFiniteWeights
    ? `the weights are ${nonFiniteWeights} from step ${step}`
    : `the weights diverge at step ${step}`;
  if (kept?.fault) return { message, hint: kept.fault.message, part: 'optimizer', fault: kept.fault };
  const largeLabels = notesOf(result).find(({ code }) => code === LARGE_LABELS);
  if (largeLabels) return { message, hint: `${largeLabels.text}; try \`labels: standardized\``, part: 'problem' };
  return { message, hint: hintOnDivergence(optimizer), part: 'optimizer' };
}

function hintOnDivergence({ args: { lr, weightDecay }, body }: KindValue): string {
  if (body) return 'try a smaller learning rate, and check the signs';
  // A decay multiplies the weights by 1 - lr * weightDecay in each step.
  const decay = typeof lr === 'number' && typeof weightDecay === 'number' ? lr * weightDecay : 0;
  return decay > 2
    ? `\`lr\` times \`weightDecay\` is ${rounded(decay)}, and above 2 the decay makes the weights grow`
    : 'try a smaller learning rate';
}

function nonFiniteLossOf(
  { kept: { fault } = {} }: Finished,
  { text, data }: ReturnType<typeof notesOf>[number],
): RunFailure {
  if (!fault) return { message: text, part: 'problem' };
  const message = data?.nOutside
    ? `the density is not finite at ${data.nOutside} of ${data.nParticles} particles`
    : `the final loss is ${data?.value}`;
  return { message, hint: fault.message, part: 'problem', fault };
}

function lackOfProgress(result: Finished, experiment: Experiment): string | undefined {
  const { metrics, kept } = result;
  const nSteps = metrics.steps ?? 0;
  const steps = withCommas(nSteps);
  if (hasNote(result, NO_MESSAGES)) return `the workers never communicate in ${steps} steps`;
  // Games and samplers have no loss that must fall.
  const target = targetOf(experiment);
  if (target.metric !== 'loss' || target.better !== 'lower' || nSteps < MIN_STEPS_FOR_PROGRESS) return undefined;
  const course = kept?.course;
  const stored = (course?.values.loss ?? []).map((value, i) => ({ step: course?.steps[i] ?? 0, value }));
  // A history can lack the last step.
  const all = stored.at(-1)?.step === nSteps ? stored : [...stored, { step: nSteps, value: metrics.loss }];
  const samples = all.flatMap(({ step, value }) => (typeof value === 'number' ? { step, value } : []));
  if (samples.length < Math.max(2, all.length)) return undefined;
  const to = threeDigits(samples[samples.length - 1].value);
  // A history has six digits, so it cannot tell whether the loss changes beyond them.
  if (new Set(samples.map(({ value }) => value.toPrecision(6))).size === 1)
    return `the first six digits of the loss never change in ${steps} steps`;
  const start = startOfRise(samples, kept?.randomMetrics?.includes('loss') === true);
  if (!start) return undefined;
  const from = threeDigits(start.value);
  return start.step === 0
    ? `the loss rises from ${from} to ${to} in ${steps} steps`
    : `the loss rises from ${from} at step ${withCommas(start.step)} to ${to} at step ${steps}`;
}

const hasNote = (result: Finished, note: Note): boolean => notesOf(result).some(({ code }) => code === note.code);

/** A history has rounded samples, whose further digits `rounded` would print if they are integers. */
function threeDigits(loss: number): string {
  const value = Number(loss.toPrecision(3));
  return Math.abs(value) >= 1e9 ? formatExponential(value, 3) : rounded(value);
}
