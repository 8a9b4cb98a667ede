/** Generative adversarial networks: the gradients of both players, and the scores of generated samples. */
import assert from 'node:assert/strict';
import type { ProblemDescriptor } from '../../../../runtime/api/problem.ts';
import type { TrainedLayer } from '../../../../runtime/api/trained-layer.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { createWorkspace } from '../../../../runtime/base/vector/workspace.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { createScore } from '../../../../runtime/plugins/problems/gan/score.ts';
import { chainOf } from '../../../../runtime/training/neural/chain.ts';
import { runText } from '../../operations/run-text.ts';
import { bound } from '../with-defaults.ts';

const layer = (name: string, values = {}) => bound(builtinCatalog.find('layer', name)!, values);
const dense = (inputs: number, outputs: number) => layer('dense', { inputs, outputs, biases: true });
const tanh = layer('activation', { how: 'tanh' });

describe('gan', () => {
  it('gives each player the gradient of its own loss', () => {
    const generator = [dense(3, 5), tanh, dense(5, 4)];
    const discriminator = [dense(4, 6), tanh, dense(6, 1)];
    const data = bound(builtinCatalog.find('dataset', 'iris')!, {});
    const given = { generator, discriminator, data, noise: 3, batch: 40 };
    const { descriptor, values } = bound(builtinCatalog.find('problem', 'gan')!, given);
    const game = (descriptor as ProblemDescriptor).build(values as never, {
      nWorkers: 1,
      random: createStream(1, 0, 'data'),
    });
    const [first, second] = [chainOf(generator as never, form(3)), chainOf(discriminator as never, form(4))];
    const x = new Float64Array(game.dimension);
    game.start(x, createStream(1, 0, 'start'));
    for (let i = 0; i < x.length; i++) x[i] *= 2;
    const { train } = data.descriptor.build(data.values as never) as {
      train: { nSamples: number; features: Float64Array };
    };

    /** The same numbers as a gradient draws, in its order: blocks of 32 samples, then their noise. */
    function lossesAt(z: Float64Array): readonly [number, number] {
      const random = createStream(2, 0, 'sample');
      const [ofFirst, ofSecond] = [z.subarray(0, first.parameters), z.subarray(first.parameters)];
      let [made, judged] = [0, 0];
      for (const count of [32, 8]) {
        const rows = Array.from({ length: count }, () => random.integer(train.nSamples));
        const real = rows.flatMap((row) => [...train.features.subarray(4 * row, 4 * row + 4)]);
        const noise = Float64Array.from({ length: count * 3 }, () => random.normal());
        const scoresOf = (samples: Float64Array) => outputOf(second, ofSecond, samples, count);
        const generated = scoresOf(outputOf(first, ofFirst, noise, count));
        for (const s of generated) [made, judged] = [made + softplus(-s) / 40, judged + softplus(s) / 40];
        for (const s of scoresOf(Float64Array.from(real))) judged += softplus(-s) / 40;
      }
      return [made, judged];
    }
    const gradient = new Float64Array(x.length);
    game.gradient(x, gradient, createStream(2, 0, 'sample'));
    for (const i of x.keys()) {
      const player = i < first.parameters ? 0 : 1;
      const [more, less] = [x.slice(), x.slice()];
      more[i] += 1e-5;
      less[i] -= 1e-5;
      const slope = (lossesAt(more)[player] - lossesAt(less)[player]) / 2e-5;
      assert(Math.abs(gradient[i] - slope) < 1e-5, `weight ${i}: ${gradient[i]}, expected ${slope}`);
    }
  });

  it('scores equal samples with 0, and one class with a distance and no balance', () => {
    const data = {
      nSamples: 4,
      nFeatures: 1,
      nClasses: 2,
      features: Float64Array.of(0, 2, 0, 2),
      labels: Float64Array.of(0, 1, 0, 1),
    };
    const scoreOf = (...made: readonly number[]) => createScore(data, (_x, out) => out.set(made))(new Float64Array(0));
    assert.deepEqual(scoreOf(0, 0, 2, 2), { distance: 0, balance: 1 });
    // 2 E|X - Y| = 2, E|X - X'| = 0, E|Y - Y'| = 1.
    assert.deepEqual(scoreOf(0, 0, 0, 0), { distance: 1, balance: 0 });
  });

  it('learns from both classes with Adam', async () => {
    const [run] =
      await runText(`train gan([dense(8, 32, biases: true), activation, dense(32, 49, biases: true), activation(sigmoid)],
      discriminator: [dense(49, 32, biases: true), activation, dense(32, 1, biases: true)], data: prepared(digits, classes: [0, 1]), noise: 8)
      with adam(lr: 0.003, beta1: 0) for 1_000 steps`);
    assert(run.distance! < 0.2 && run.balance! > 0.8, JSON.stringify(run));
  });
});

const form = (channels: number) => ({ positions: 1, channels });
const softplus = (s: number): number => Math.log1p(Math.exp(s));

function outputOf(layer: TrainedLayer, weights: Float64Array, inputs: Float64Array, count: number): Float64Array {
  const arrays = createWorkspace({
    weights: weights.length,
    inputs: inputs.length,
    outputs: count * layer.output.channels,
    memory: layer.memory(count),
  })();
  arrays.weights.set(weights);
  arrays.inputs.set(inputs);
  layer.forward({ count, ...arrays });
  return arrays.outputs.slice();
}
