import assert from 'node:assert/strict';
import { reportOf } from './report-of.ts';

const TRAINING = ['train quadratic([1], noise: 1) with sgd(0.1) for 2 steps', 'measure particles'];

describe('the particles of a report', () => {
  it('name the seed that gives them in a run of its own', async () => {
    const { particles = [] } = await reportOf(...TRAINING, 'seed 5', 'repeat 2');
    assert.deepEqual(
      particles.map(({ axes }) => axes.seed),
      [5, 6],
    );
    assert.notDeepEqual(particles[0].rows, particles[1].rows);
    assert.deepEqual((await reportOf(...TRAINING, 'seed 6')).particles, [particles[1]]);
  });
});
