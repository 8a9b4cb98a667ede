import assert from 'node:assert/strict';
import { createStream } from '../../../../../runtime/base/random/random-stream.ts';
import { drawSample, withReshuffling } from '../../../../../runtime/training/methods/data/reshuffling.ts';

describe('sampling without replacement', () => {
  it('visits every sample once per epoch, in a new order each time', () => {
    const samples = Array.from({ length: 20 }, (_, sample) => sample);
    const stream = withReshuffling(createStream(0, 0, 'batches'));
    const epochs = Array.from({ length: 4 }, () => samples.map(() => drawSample(stream, samples.length)));
    for (const order of epochs)
      assert.deepEqual(
        order.toSorted((a, b) => a - b),
        samples,
      );
    assert.equal(new Set(epochs.map(String)).size, epochs.length);
  });
});
