/**
 * Results of earlier releases that are known to be wrong, and that their stored plan identifies. A report of such a
 * result has a warning, and keeps its values. The table is here because its conditions name built-in kinds.
 */
import type { Expr } from '../api/expr.ts';
import { isOperation } from '../api/operations.ts';
import type { Experiment } from '../api/plan.ts';
import type { ExperimentReport } from '../api/report.ts';

export type PlannedKind = Extract<Expr, { op: 'kind' }>;

export interface Correction {
  /** The first release with the fault, and the first one without it. */
  readonly releases: readonly [first: string, corrected: string];
  /** `false` only if the plan shows that the result is right. `kinds` are all that occur in it, also on axes and in bodies. */
  affects(experiment: Experiment, kinds: readonly PlannedKind[]): boolean;
  /** The same for a report in JSON, which has no plan. Absent if such a report cannot tell. */
  affectsReport?(report: ExperimentReport): boolean;
  /** Continues "This result of Syncline 0.11.0 may be wrong: ". It says what was wrong, and what to do. */
  readonly advice: string;
}

const hasMetric = ({ metrics }: ExperimentReport, ...names: readonly string[]): boolean =>
  metrics.some(({ name }) => names.includes(name));

/** They never copied their batches through the memory that a search overwrote. */
const LINEAR_MODELS = ['leastSquares', 'logisticRegression'];

const isFullBatch = ({ body, args: { batch } }: PlannedKind): boolean =>
  !body && batch?.op === 'literal' && batch.value === 0;

export const CORRECTIONS: readonly Correction[] = [
  {
    releases: ['0.11.0', '0.12.0'],
    affects: ({ search, run }, kinds) =>
      Boolean(search) &&
      isOperation('train', run) &&
      kinds.some(({ category }) => category === 'dataset') &&
      kinds.some(
        (kind) =>
          kind.category === 'problem' &&
          (kind.body || !LINEAR_MODELS.includes(kind.kind)) &&
          (run.workers || !isFullBatch(kind)),
      ),
    affectsReport: (report) => report.searches !== undefined && hasMetric(report, 'diverged'),
    advice: 'a search could overwrite the training samples of its later trials. Run the search again.',
  },
  {
    releases: ['0.1.0', '0.13.0'],
    affects: (_, kinds) =>
      kinds.some(({ kind, body }) => !body && (kind === 'energyNetwork' || kind === 'scaledEnergy')),
    affectsReport: (report) => hasMetric(report, 'divergence') && hasMetric(report, 'normalDivergence', 'theta'),
    advice:
      'the `loss` of an energy model was off by a constant that depends on `grid` and `base`. Read `divergence`, which is right, or run it again.',
  },
];
