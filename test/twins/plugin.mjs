// Twins of three linear problems, with only what a plugin needs for a loss and a test loss.
import { definePlugin, defineProblem } from 'syncline/plugin';

/** `lossOf` takes the scores and the label of a sample, and replaces the scores by their derivatives. */
function linearProblem(name, widthOf, lossOf) {
  return defineProblem({
    name,
    summary: 'A linear model.',
    doc: 'A linear model with an intercept.',
    cites: [],
    params: { data: { kind: 'kind', of: 'dataset', doc: 'The data.' } },
    examples: [`${name}(blobs)`],
    metrics: [
      { name: 'loss', unit: '', better: 'lower', fold: 'last', doc: 'The training loss.' },
      { name: 'testLoss', unit: '', better: 'lower', fold: 'last', doc: 'The test loss.' },
    ],
    facts({ data }) {
      const shape = data.descriptor.shape(data.values);
      return { dimension: widthOf(shape) * (shape.nFeatures + 1), role: 'minimum', isDeterministic: true };
    },
    build({ data }) {
      const { train, test } = data.descriptor.build(data.values);
      const { nFeatures } = train;
      const width = widthOf(train);
      const dimension = width * (nFeatures + 1);
      const unused = new Float64Array(dimension);

      function evaluate({ nSamples, features, labels }, x, gradient) {
        let total = 0;
        gradient.fill(0);
        for (let i = 0; i < nSamples; i++) {
          const row = features.subarray(i * nFeatures, (i + 1) * nFeatures);
          const scores = Array.from({ length: width }, (_, c) =>
            row.reduce((sum, value, j) => sum + value * x[c * nFeatures + j], x[width * nFeatures + c]),
          );
          total += lossOf(scores, labels[i]);
          for (const [c, slope] of scores.entries()) {
            for (let j = 0; j < nFeatures; j++) gradient[c * nFeatures + j] += (slope * row[j]) / nSamples;
            gradient[width * nFeatures + c] += slope / nSamples;
          }
        }
        return total / nSamples;
      }
      return {
        dimension,
        start: (x) => void x.fill(0),
        gradient: (x, out) => void evaluate(train, x, out),
        measure: (x) => ({ loss: evaluate(train, x, unused), testLoss: evaluate(test, x, unused) }),
      };
    },
  });
}

function squaredError(scores, label) {
  scores[0] -= label;
  return scores[0] ** 2 / 2;
}

function logisticLoss(scores, label) {
  const sign = 2 * label - 1;
  const margin = sign * scores[0];
  scores[0] = -sign / (1 + Math.exp(margin));
  return Math.log(1 + Math.exp(-margin));
}

function crossEntropy(scores, label) {
  const largest = Math.max(...scores);
  const logSum = largest + Math.log(scores.reduce((sum, score) => sum + Math.exp(score - largest), 0));
  const loss = logSum - scores[label];
  for (const [c, score] of scores.entries()) scores[c] = Math.exp(score - logSum) - Number(c === label);
  return loss;
}

export default definePlugin({
  apiVersion: 1,
  kinds: [
    linearProblem('pluginLeastSquares', () => 1, squaredError),
    linearProblem('pluginLogistic', () => 1, logisticLoss),
    linearProblem('pluginSoftmax', ({ nClasses }) => nClasses, crossEntropy),
  ],
});
