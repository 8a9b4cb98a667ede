/** The energy-based model of images: its derivatives, its invariance, and what it learns. */
import assert from 'node:assert/strict';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { rotatedPlaces } from '../../../../runtime/plugins/problems/image-energy/energy.ts';
import { imageEnergy } from '../../../../runtime/plugins/problems/image-energy.ts';
import { examplesOf } from '../../../../runtime/sdk/testing/example-values.ts';
import { runText } from '../../operations/run-text.ts';

const STEP = 1e-5;

/** Central differences of `value` for each number of `numbers`. */
function slopesOf(numbers: Float64Array, value: () => number): Float64Array {
  return numbers.map((own, i) => {
    numbers[i] = own + STEP;
    const above = value();
    numbers[i] = own - STEP;
    const slope = (above - value()) / (2 * STEP);
    numbers[i] = own;
    return slope;
  });
}

describe('imageEnergy', () => {
  it('turns images by quarters', () => {
    assert.deepEqual(
      rotatedPlaces(2).map((places) => places.join('')),
      ['0123', '2031', '3210', '1302'],
    );
  });

  it('has the forces and slopes of its energy, which does not change with turns if it is invariant', () => {
    for (const { values } of examplesOf(imageEnergy)) {
      const random = createStream(1, 0, 'energy');
      const { dimension, start, energy } = imageEnergy.build(values, { nWorkers: 1, random });
      const [x, slope] = [new Float64Array(dimension), new Float64Array(dimension)];
      const [image, force] = [new Float64Array(49), new Float64Array(49)];
      start(x, random);
      energy!.draw(image, random);
      energy!.force(x, image, force);
      energy!.addSlope(x, image, 1, slope);
      const value = (): number => energy!.value(x, image);
      for (const [found, expected] of [
        [force, slopesOf(image, value)],
        [slope, slopesOf(x, value)],
      ]) {
        assert(found.every((number, i) => Math.abs(number - expected[i]) < 1e-7));
      }
      const turned = Float64Array.from(rotatedPlaces(7)[1], (place) => image[place]);
      assert.equal(Math.abs(energy!.value(x, turned) - value()) < 1e-12, values.invariant);
    }
  });

  it('learns to tell a digit from others', async () => {
    const [before, , ...after] = await runText(
      `train imageEnergy([dense(49, 16, biases: true), activation(tanh), dense(16, 1)], data: prepared(digits, classes: [0]),
        others: prepared(digits, classes: [1, 4, 7])) with rule for n steps`,
      'vary n = [1, 300]',
      'vary rule = [adam(0.01), ebm(adam(0.01), svgd(lr: 0.5, particles: 8), sweeps: 3, batch: 8)]',
    );
    for (const { separation } of after)
      assert(separation! > before.separation! + 0.3, `${before.separation}, ${separation}`);
  });
});
