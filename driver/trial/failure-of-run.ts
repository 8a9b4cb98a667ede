/** Says how one trial run has failed, from its result. */
import type { TrialFailure } from '../../language/background/trial-issues.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { LARGE_LABELS } from '../../runtime/base/notes/data-note.ts';
import { NOT_FINITE } from '../../runtime/base/notes/non-finite-loss.ts';
import { notesOf } from '../../runtime/base/notes/note.ts';
import { formatExponential, withCommas } from '../../runtime/base/units/format.ts';
import type { PointResult } from '../../runtime/operations/point-result.ts';
import { rounded } from '../../runtime/report/answers/words.ts';
import { endsAboveStart } from '../../runtime/report/cautions/risen-loss.ts';
import { targetOf } from '../../runtime/report/question/training-target.ts';
import { NO_MESSAGES } from '../../runtime/training/loop/measure-training.ts';
import { MEMORY_CODE } from '../../runtime/training/methods/check-memory.ts';

export interface RunFailure extends TrialFailure {
  /** Whether the run has ended normally, and has only made no progress. */
  readonly isMild?: true;
}

type Finished = Extract<PointResult, { readonly ok: true }>;

/** A shorter run need not make progress. */
const MIN_STEPS = 10;

/** These failures depend on the machine. */
const MEMORY_CODES: readonly string[] = ['run/memory', MEMORY_CODE];

export function failureOfRun(result: PointResult, experiment: Experiment): RunFailure | undefined {
  if (!result.ok) {
    const { code, message, kept } = result.failure;
    return MEMORY_CODES.includes(code) ? undefined : { message, part: 'optimizer', fault: kept?.fault };
  }
  if (result.metrics.diverged) return divergenceOf(result);
  // A warm-up, a long period or a decay can still change everything else.
  if (result.kept?.isStopped) return undefined;
  const notFinite = notesOf(result).find(({ code }) => code === NOT_FINITE);
  if (notFinite) return nonFiniteLossOf(result, notFinite);
  // Claims say what the author expects, as in a test that a method stays at the minimum.
  const message = experiment.claims.length > 0 ? undefined : lackOfProgress(result, experiment);
  return message === undefined ? undefined : { message, part: 'optimizer', isMild: true };
}

function divergenceOf(result: Finished): RunFailure {
  const { metrics, kept } = result;
  const nonFiniteWeights = kept?.nonFiniteWeights;
  const step = withCommas(metrics.steps ?? 0);
  const message = nonFiniteWeights
    ? `the weights are ${nonFiniteWeights} from step ${step}`
    : `the weights diverge at step ${step}`;
  if (kept?.fault) return { message, hint: kept.fault.message, part: 'optimizer', fault: kept.fault };
  const largeLabels = notesOf(result).find(({ code }) => code === LARGE_LABELS);
  if (largeLabels) return { message, hint: `${largeLabels.text}; try \`labels: standardized\``, part: 'problem' };
  return { message, hint: 'try a smaller learning rate, and check the signs', part: 'optimizer' };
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
  const steps = withCommas(metrics.steps ?? 0);
  if (notesOf(result).some(({ code }) => code === NO_MESSAGES.code))
    return `the workers never communicate in ${steps} steps`;
  // Games and samplers have no loss that must fall.
  const target = targetOf(experiment);
  if (target.metric !== 'loss' || target.better !== 'lower' || (metrics.steps ?? 0) < MIN_STEPS) return undefined;
  // A history can lack the last step.
  const isComplete = kept?.course?.steps.at(-1) === metrics.steps;
  const losses = [...(kept?.course?.values.loss ?? []), ...(isComplete ? [] : [metrics.loss])];
  if (losses.length < 2 || !losses.every((loss) => typeof loss === 'number')) return undefined;
  const [from, to] = [threeDigits(losses[0]), threeDigits(losses[losses.length - 1])];
  if (losses.every((loss) => threeDigits(loss) === from)) return `the loss stays at ${from} in all ${steps} steps`;
  const samples = losses.map((value, step) => ({ step, value }));
  const rises = endsAboveStart(samples, kept?.randomMetrics?.includes('loss') === true);
  return rises ? `the loss rises from ${from} to ${to} in ${steps} steps` : undefined;
}

/** A history has rounded samples, whose further digits `rounded` would print if they are integers. */
function threeDigits(loss: number): string {
  const value = Number(loss.toPrecision(3));
  return Math.abs(value) >= 1e9 ? formatExponential(value, 3) : rounded(value);
}
