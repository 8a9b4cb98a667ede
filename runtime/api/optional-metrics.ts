/** Metrics of training runs that take extra work, and are only measured if the experiment reads them. */
import type { MetricInfo } from './run.ts';

export const OPTIONAL_METRICS = [
  {
    name: 'gradientNorm',
    unit: '',
    range: { min: 0 },
    better: 'lower',
    doc: 'Euclidean norm of the gradient of `loss` on all training samples; with an `l1` term, of its smallest subgradient. No value if the problem has no full gradient.',
  },
  {
    name: 'suboptimality',
    knownAs: ['optimality gap'],
    unit: '',
    range: { min: 0 },
    needs: ['convexity'],
    better: 'lower',
    doc: '`loss` minus its minimum, for convex problems. The minimum is computed once by L-BFGS, or by FISTA with an `l1` term; the convexity of a written loss is tested numerically. If the minimum cannot be trusted, there is no value, and the result says why.',
  },
  {
    name: 'epochs',
    unit: '',
    range: { min: 0 },
    needs: ['data'],
    better: 'lower',
    isCumulative: true,
    doc: 'Samples that the gradients of all workers have used, divided by the number of training samples. No value for problems without a data set.',
  },
  {
    name: 'admittedShare',
    knownAs: ['participation rate'],
    unit: '',
    range: { min: 0, max: 1 },
    needs: ['workers'],
    better: 'higher',
    doc: 'Fraction of the updates that were in time, in all rounds with a `deadline` or with backup workers; 1 without such rounds. Workers that `participation` or `weight: 0` leave out are not counted.',
  },
  {
    name: 'aggregationFlops',
    knownAs: ['aggregation cost'],
    unit: 'FLOP',
    range: { min: 0 },
    needs: ['workers'],
    better: 'lower',
    isCumulative: true,
    doc: "Operations of all aggregations so far, with the iterations that they needed, and with the selection and memory of `bgmd`. An addition, multiplication, division or comparison counts 1, and a sort of n values `n log2(n)`. In a body, only `average` and calls of aggregators count. No value if an aggregator has a body, or if workers only mix with neighbors by weights. The workers' `aggregationSpeed` turns it into time.",
  },
  {
    name: 'validationLoss',
    unit: '',
    needs: ['validation'],
    better: 'lower',
    doc: 'Mean loss on the validation samples, for tuning. It excludes `regularization` and `l1`; a written loss is evaluated as a whole.',
  },
  {
    name: 'validationAccuracy',
    unit: '',
    range: { min: 0, max: 1 },
    needs: ['validation', 'classes'],
    better: 'higher',
    doc: 'Fraction of the validation samples that are classified correctly, for tuning.',
  },
] as const satisfies readonly MetricInfo[];
