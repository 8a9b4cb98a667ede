/**
 * Finds the fastest of the usual divisions of a language model over a network: the search estimates them, and the best
 * ones are simulated.
 */

import type { Catalog } from '../../api/descriptor.ts';
import type { Finding } from '../../api/issue.ts';
import type { Division, Fit, PretrainSpec } from '../../api/pretraining.ts';
import type { Arguments } from '../../api/program.ts';
import type { AllReduceSpec, Metrics } from '../../api/run.ts';
import { createDividedSteps, type DividedStep, type PartsOfLine } from '../../workloads/pretraining/divided-step.ts';
import { gigabytes } from '../../workloads/pretraining/unfit-memory.ts';
import { failed, type PointResult } from '../point-result.ts';
import { type Prepared, prepareKind } from '../prepare.ts';
import { bestEstimates } from './best-estimates.ts';
import { correctionOf } from './calibration.ts';
import { createMessageTimer } from './message-timer.ts';
import { ESTIMATED_WITHIN, estimatedMessages, quickStepOf } from './quick-steps.ts';
import { metricsOfStep, stepWith, trustInSteps } from './run-pretraining.ts';
import { trainingOn } from './whole-training.ts';

export interface PlannedDivision {
  /** Arguments that differ from those of the line. */
  readonly args: Arguments;
  /** With all values. */
  readonly division: Division;
  readonly metrics: Metrics;
  readonly fit: Fit;
}

export interface DivisionPlans {
  /** The fastest first. */
  readonly plans: readonly PlannedDivision[];
  readonly nDivisions: number;
  /** Divisions that were left out, by the code of the reason. */
  readonly leftOut: Readonly<Record<string, number>>;
  /** Divisions that fit, and are slower than the plans even without messages. */
  readonly nSlower: number;
  /** How far to trust days and dollars. */
  readonly note: string;
  /** The step of the fastest plan. */
  readonly fastest: DividedStep;
}

export interface PlanOptions {
  /** Samples per step; that of the line if absent. */
  readonly batch?: number;
  /** Parameters of the division that keep their values. */
  readonly fixed?: readonly string[];
  /** Whether a division is looked at. */
  isWanted?(step: DividedStep): boolean;
}

interface Candidate {
  readonly args: Arguments;
  readonly step: DividedStep;
}

/** Plans that are returned. */
const WANTED = 5;
/** A division whose memory is tight is only worth its risk if it is faster by this factor. */
const WORTH_RISK = 1.03;

const rankedTime = ({ step }: Candidate, metrics: Metrics | undefined): number =>
  (metrics?.stepTime ?? Number.POSITIVE_INFINITY) * (step.memory.fit === 'fits' ? 1 : WORTH_RISK);

export function planDivisions(
  catalog: Catalog,
  spec: PretrainSpec,
  runAllReduce: (spec: AllReduceSpec) => PointResult,
  options: PlanOptions = {},
): Prepared<DivisionPlans> {
  const workload = prepareKind(catalog, 'workload', spec.workload);
  if (!workload.ok) return workload;
  const topology = prepareKind(catalog, 'topology', spec.topology);
  if (!topology.ok) return topology;
  const how = prepareKind(catalog, 'division', spec.division);
  if (!how.ok) return how;
  if ((how.value.descriptor.training?.(how.value.values).sites ?? 1) > 1) {
    const message = 'the planner handles one site: plan it with its share of the batch, then add `sites` in a file';
    return failed({ code: 'pretrain/sites', message });
  }
  const corrected = correctionOf(catalog, spec, runAllReduce);
  if (!corrected.ok) return corrected;
  const line = { workload: workload.value, division: how.value, topology: topology.value };
  const found = candidatesOf(line, catalog, options);
  if (!found.ok) return found;
  const { candidates, ...counts } = found.value;
  const timer = createMessageTimer(catalog, spec, candidates[0].step, runAllReduce);
  const network = { timer, messagesOf: estimatedMessages(timer, candidates[0].step.nodeSize) };
  const { best, nBounded } = bestEstimates(
    candidates.map((point) => ({
      point,
      step: quickStepOf(point.step, corrected.value, trainingOn(null), () => network),
    })),
    (point, metrics) => [rankedTime(point, metrics)],
    false,
  );
  const simulated: (Candidate & { readonly metrics: Metrics })[] = [];
  for (const { point, goals } of best) {
    const slowest = simulated[WANTED - 1]?.metrics.stepTime ?? Number.POSITIVE_INFINITY;
    if (goals[0] > (1 + ESTIMATED_WITHIN) * slowest) break;
    const times = stepWith(point.step, timer, corrected.value);
    if (!times.ok) return times;
    const metrics = metricsOfStep(point.step, times.value, trainingOn(spec.tokens));
    // With one copy of the model, the stages of ZeRO are one plan.
    const isSame = ({ metrics: other }: { readonly metrics: Metrics }): boolean =>
      other.stepTime === metrics.stepTime && other.memory === metrics.memory;
    if (point.step.division.shard > 1 || !simulated.some(isSame)) simulated.push({ ...point, metrics });
    simulated.sort((a, b) => (a.metrics.stepTime ?? 0) - (b.metrics.stepTime ?? 0));
  }
  const [safe] = simulated.filter(({ step }) => step.memory.fit === 'fits');
  const worth = simulated.filter(
    (one) => !safe || one.step.memory.fit === 'fits' || rankedTime(one, one.metrics) < rankedTime(safe, safe.metrics),
  );
  const plans = worth.slice(0, WANTED).map(({ args, step, metrics }): PlannedDivision => {
    // The arguments are a part of the result, apart from kinds.
    const values = Object.entries({ ...how.value.values, ...args }).filter(([, value]) => typeof value !== 'object');
    return {
      args: Object.fromEntries(Object.entries(args).filter(([name, value]) => spec.division.args[name] !== value)),
      division: { ...Object.fromEntries(values), ...step.division },
      metrics,
      fit: step.memory.fit,
    };
  });
  const fastest = worth[0].step;
  const note = trustInSteps(catalog, spec, fastest, runAllReduce).text;
  return { ok: true, value: { plans, ...counts, nSlower: nBounded, note, fastest } };
}

/** The divisions whose memory suffices, or else those for which it is tight. */
function candidatesOf(
  line: PartsOfLine,
  catalog: Catalog,
  { batch: given, fixed = [], isWanted }: PlanOptions,
): Prepared<Pick<DivisionPlans, 'nDivisions' | 'leftOut'> & { readonly candidates: readonly Candidate[] }> {
  const { workload, topology, division } = line;
  const { nRanks } = topology.descriptor.shape(topology.values);
  const model = workload.descriptor.model?.(workload.values);
  // All divisions have the batch of the line, in which the ranks that it leaves have copies.
  const batch = given || division.descriptor.divide(division.values, nRanks, model?.context ?? 1).batch;
  const stepOf = createDividedSteps(line, catalog);
  const seen = new Set<string>();
  const valid: Candidate[] = [];
  const leftOut: Record<string, number> = {};
  let unfit: Finding | undefined;
  for (const all of (model && division.descriptor.alternatives?.(model, nRanks)) ?? [{}]) {
    const free =
      fixed.length > 0 ? Object.fromEntries(Object.entries(all).filter(([name]) => !fixed.includes(name))) : all;
    if (fixed.length > 0 && seen.size === seen.add(JSON.stringify(free)).size) continue;
    const args = { ...free, batch };
    const step = stepOf({ ...division.values, ...args });
    if ('finding' in step) {
      leftOut[step.finding.code] = (leftOut[step.finding.code] ?? 0) + 1;
      unfit ??= step.finding;
    } else if (isWanted?.(step) ?? true) valid.push({ args, step });
  }
  const nDivisions = Object.values(leftOut).reduce((sum, count) => sum + count, valid.length);
  const sufficient = valid.filter(({ step }) => step.memory.free >= 0);
  const candidates = sufficient.length > 0 ? sufficient : valid.filter(({ step }) => step.memory.fit === 'tight');
  if (candidates.length === 0) return failed(whyNone(valid, unfit));
  if (valid.length > candidates.length) leftOut['pretrain/memory'] = valid.length - candidates.length;
  return { ok: true, value: { candidates, nDivisions, leftOut } };
}

function whyNone(valid: readonly Candidate[], unfit: Finding | undefined): Finding {
  if (valid.length === 0)
    return unfit ?? { code: 'pretrain/division', message: 'the framework supports no such parallel layout' };
  const { memory, gpu } = valid.reduce((least, one) =>
    one.step.memory.free > least.step.memory.free ? one : least,
  ).step;
  return {
    code: 'pretrain/memory',
    message: `no parallel layout fits: a GPU needs at least ${gigabytes(memory.total)} for tensors and ${gigabytes(memory.besides)} for the framework, and has ${gigabytes(gpu.memory)}`,
  };
}
