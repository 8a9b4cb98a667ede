/** After one Fix All, code pasted from PyTorch has the same plan as the text that means it. */
import assert from 'node:assert/strict';
import { sample } from '../../size.ts';
import { errorsIn } from '../editor/offered-fixes.ts';
import { anyExperimentOf } from '../experiment-of.ts';
import { afterFixAll } from './fix-all.ts';

const trained = (definition: string): string =>
  `optimizer o${definition}\n\nexperiment e {\n  train quadratic([1, 4]) with o for 30 steps\n}\n`;

const PASTES: readonly (readonly [name: string, pasted: string, meant: string])[] = [
  [
    'a call with its module',
    ' = torch.optim.SGD(model.parameters(), lr=10**-1, momentum=0.9, nesterov=True)  # baseline',
    ' = momentum(lr: 10 ^ -1, momentum: 0.9, nesterov: true)',
  ],
  [
    'a call on several lines',
    ' = Adam(\n    lr=1e-2,\n    weight_decay=0.1,\n)',
    ' = adam(lr: 1e-2, weightDecay: 0.1)',
  ],
  ['a positional momentum', ' = SGD(0.1, 0.9)', ' = momentum(lr: 0.1, momentum: 0.9)'],
  ['a default that differs', ' = Muon(lr=0.02)', ' = muon(lr: 0.02, weightDecay: 0.1)'],
  [
    'a body',
    `(lr=0.01, b: float = 0.9) {
  state v = zeros_like(x)
  g = gradient / norm(gradient) if norm(gradient) > 1 else gradient
  v = b * v + (1 - b) * g**2
  v_hat = v / (1 - b**(step + 1))  # bias correction
  x -= lr * g / np.sqrt(v_hat)
     + 0.01 * x
}`,
    `(lr: real = 0.01, b: real = 0.9) {
  state v = zeros()
  let g = if norm(gradient) > 1 then gradient / norm(gradient) else gradient
  v = b * v + (1 - b) * g ^ 2
  let v_hat = v / (1 - b ^ (step + 1))
  x = x - (lr * g / sqrt(v_hat) + 0.01 * x)
}`,
  ],
];

/** Other libraries have other defaults, and schedulers count epochs. */
const WITHOUT_EQUIVALENT = [
  'RAdam(lr=0.01)',
  'RMSprop(learning_rate=0.01)',
  'adamw(learning_rate=0.01)',
  'Lion(lr=0.01, betas=(0.9, 0.99))',
  'SGD(lr=0.1, schedule=StepLR(step_size=10, gamma=0.5))',
];

describe('Fix All on pasted code', () => {
  for (const [name, pasted, meant] of sample(PASTES, 2)) {
    it(`translates ${name}`, async () => {
      const fixed = await afterFixAll(trained(pasted));
      assert.deepEqual((await anyExperimentOf(fixed)).run, (await anyExperimentOf(trained(meant))).run);
    });
  }

  for (const call of sample(WITHOUT_EQUIVALENT, 2)) {
    it(`leaves an error in ${call}, also the second time`, async () => {
      const once = await afterFixAll(trained(` = ${call}`));
      assert.equal(await afterFixAll(once), once);
      assert.notDeepEqual(await errorsIn(once), []);
    });
  }
});
