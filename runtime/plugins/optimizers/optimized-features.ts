/**
 * Random features that are drawn by their leverage, so that fewer are needed if the kernel rarely draws important
 * frequencies.
 */

import { defineOptimizer } from '../../api/method.ts';
import { FEATURE_METRICS, featureDescent } from './features/feature-descent.ts';
import { checkEpsilon, checkFeatures } from './features/known-degrees.ts';
import { NEEDS_SYNCHRONOUS_WORKERS } from './shared/written-differences.ts';

export const optimizedFeatures = defineOptimizer({
  name: 'optimizedFeatures',
  summary: 'SGD on random features, whose frequencies are drawn by their leverage on the data.',
  doc: `Frequencies v of the grid are drawn with probabilities proportional to their leverage, \`Q(v) <phi_v| q (S + epsilon)^{-1} |phi_v>\`,
with Q the eigenvalues of the kernel k, q the density of the samples as a diagonal matrix, \`S = k q\` and phi_v the wave of frequency v.
The sum of the leverages is \`d(epsilon) = tr S (S + epsilon)^{-1}\`, the degrees of freedom. A frequency then has the features
\`sqrt(w / M) (cos, sin)\` with \`w = Q(v) / (N p(v))\`, whose kernel has k as its mean.

SGD learns their weights with steps \`2 / (lambda (offset + t))\` and a weighted average of the iterates, both as recalled; the offset is the smallest one
for which the first step is stable. If labels have a margin, the classification error in excess of the Bayes error decreases
exponentially.

**Advantage** About \`d log d\` features are sufficient. With features drawn by the kernel alone (\`sampling: plain\`), d is replaced by
\`max lev(v) / p(v)\` (\`largestLeverage\`). With fewer features than d, the method can be worse: for functions of the most common
frequencies, plain sampling is then better.

**Tables** have no grid; use \`kernelFeatures(data, sampling: optimized)\`. There, optimized features won none of 15 settings on real tables.

**No quantum speed-up** is simulated. The paper draws from this distribution on a quantum computer; here it is computed by dense linear
algebra on a grid of N points. Isogai, Murao and Yamasaki (arXiv 2609.10729) report a classical sampler whose cost is polynomial in the
number of coordinates and log(side).

**Cost** of the distribution N^3 operations, which limits the grid; per step N numbers from and to the workers, and N operations per
point of the batch.

**Validated** degrees of freedom and largest leverage of a Gaussian kernel on four clouds equal reference values within 1e-7; the
formulas for uniform data and a single point hold within 1e-10; steps equal SGD on explicit weights within 1e-12.

**Written form** The body below draws the same frequencies and learns explicit weights for them. For classification, the learned function
agrees within 1e-10; for regression, set its \`curvature\` to 1.`,
  written: `/** Optimized random features (Yamasaki and Sonoda, 2021): SGD on frequencies that are drawn by their leverage. */
optimizer leverageFeatures(features: count, epsilon: positive = 0.001, regularization: positive = 0.001) {
  state angles = 6.283185307179586 * gridPoints @ transpose(gridPoints) / (max(gridPoints) + 1)
  state c      = cos(angles)
  state s      = sin(angles)
  state kernel = (c @ (kernelSpectrum * c) + s @ (kernelSpectrum * s)) / dimension
  // With the density q as a diagonal matrix, this is q (kernel q + epsilon)^-1.
  state inverse  = solve(inputDensity * kernel + epsilon * identity(dimension), inputDensity * identity(dimension))
  state leverage = kernelSpectrum * max(sum(c * (c @ inverse) + s * (s @ inverse), over: columns), 0)
  state drawn    = oneHot(categorical(leverage, features, shared: true), dimension)
  state scale    = sqrt(drawn @ kernelSpectrum / (drawn @ leverage) * sum(leverage) / (features * dimension))
  // A row of features for each point of the grid, and their weights.
  state z = hstack(transpose(scale * (drawn @ c)), transpose(scale * (drawn @ s)))
  state w = zeros(2 * features)
  // The largest second derivative of the logistic loss; it is 1 for regression.
  let curvature = 1 / 4
  let offset    = 2 * curvature * sum(scale ^ 2) / regularization + 1
  let t         = step + 1
  let g         = transpose(transpose(average(gradientAt(z @ w))) @ z)
  w = w - 2 / (regularization * (offset + t)) * (g + regularization * w)
  x = x + 2 * (offset + t) / ((t + 1) * (2 * offset + t)) * (z @ w - x)
}`,
  writtenDifferences: [
    NEEDS_SYNCHRONOUS_WORKERS,
    {
      in: 'time',
      settings: ['accelerator', 'site'],
      doc: 'On a known accelerator, only the text is charged for its matmuls.',
    },
  ],
  cites: [
    {
      authors: 'H. Yamasaki, S. Sonoda',
      title:
        'Exponential Error Convergence in Data Classification with Optimized Random Features: Acceleration by Quantum Machine Learning',
      venue: 'arXiv:2106.09028',
      year: 2021,
    },
    {
      authors: 'H. Yamasaki, S. Subramanian, S. Sonoda, M. Koashi',
      title:
        'Learning with Optimized Random Features: Exponential Speedup by Quantum Machine Learning without Sparsity and Low-Rank Assumptions',
      venue: 'NeurIPS',
      year: 2020,
    },
    {
      authors: 'A. Rahimi, B. Recht',
      title: 'Random Features for Large-Scale Kernel Machines',
      venue: 'NeurIPS',
      year: 2007,
    },
    {
      authors: 'F. Bach',
      title: 'On the Equivalence between Kernel Quadrature Rules and Random Feature Expansions',
      venue: 'Journal of Machine Learning Research 18(21)',
      year: 2017,
    },
  ],
  params: {
    features: {
      kind: 'count',
      min: 1,
      max: 100_000,
      doc: 'Number of frequencies that are drawn; each gives a cosine and a sine.',
      suggestions: ['32', '64', '128'],
    },
    sampling: {
      kind: 'choice',
      doc: 'Distribution from which frequencies are drawn.',
      default: 'optimized',
      neutral: 'plain',
      choices: {
        optimized: 'By their leverage, which depends on the distribution of the samples.',
        plain: 'By the kernel alone, with probabilities Q(v) / sum Q: random Fourier features, for comparison.',
      },
    },
    epsilon: {
      kind: 'positive',
      doc: 'Threshold for the eigenvalues of the covariance: smaller ones hardly count in the leverage, the degrees of freedom and the error of the kernel.',
      default: 0.001,
      suggestions: ['0.1', '0.01', '0.001'],
    },
    regularization: {
      kind: 'positive',
      doc: 'Factor lambda of half the squared norm of the weights, added to the loss. Steps shrink like 2 / (lambda t).',
      default: 0.001,
      suggestions: ['0.01', '0.001', '0.0001'],
    },
    average: {
      kind: 'choice',
      doc: 'Which function is returned as the result.',
      default: 'weighted',
      choices: {
        weighted: 'The mean of all functions so far, with weights that grow linearly.',
        last: 'The last function, which has more noise from the last samples.',
      },
    },
  },
  examples: [
    'optimizedFeatures(32)',
    'optimizedFeatures(64, sampling: plain)',
    'optimizedFeatures(64, epsilon: 0.01, regularization: 0.01, average: last)',
  ],
  metrics: FEATURE_METRICS,
  facts: () => ({
    effectiveStep: null,
    hasFlowTime: true,
    accepts: ['minimum'],
    needs: ['grid'],
    // The error of the kernel multiplies matrices of all points of the grid by some dozen vectors.
    runWork: ({ dimension }) => 25 * dimension ** 2,
  }),
  bounds: () => ({}),
  requires: (problem, { features, sampling, epsilon }) => {
    const unknowable = checkEpsilon(problem, epsilon);
    return unknowable.length > 0 || sampling === 'plain' ? unknowable : checkFeatures(problem, features, epsilon);
  },
  build: featureDescent,
});
