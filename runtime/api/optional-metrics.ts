/** Metrics of training runs that take extra work, and are only measured if the experiment reads them. */
import type { MetricInfo } from './run.ts';

export const OPTIONAL_METRICS = [
  {
    name: 'gradientNorm',
    unit: '',
    better: 'lower',
    doc: 'Euclidean norm of the gradient of `loss` on all training samples. No value if the problem has no full gradient.',
  },
  {
    name: 'suboptimality',
    knownAs: ['optimality gap'],
    unit: '',
    needs: ['convexity'],
    better: 'lower',
    doc: '`loss` minus its minimum, for convex problems. The minimum is computed once by L-BFGS; the convexity of a written loss is tested numerically. If the minimum cannot be trusted, there is no value, and the result says why.',
  },
  {
    name: 'epochs',
    unit: '',
    needs: ['data'],
    better: 'lower',
    isCumulative: true,
    doc: 'Samples that the gradients of all workers have used, divided by the number of training samples. No value for problems without a data set.',
  },
] as const satisfies readonly MetricInfo[];
