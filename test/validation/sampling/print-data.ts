/** Prints the samples for `reference.py`. */
import { gaussianRegression } from '../../../runtime/plugins/datasets/gaussian-regression.ts';

const defaults = Object.fromEntries(
  Object.entries(gaussianRegression.params).map(([name, param]) => [name, param.default]),
);
const { features, labels } = gaussianRegression.build({
  ...defaults,
  samples: 10,
  features: 6,
  noise: 0.5,
} as never).train;
console.log(JSON.stringify({ features: [...features], labels: [...labels] }));
