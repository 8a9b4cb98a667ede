/** PowerSGD as the compressor of the workers, in built-in and written methods. */
import assert from 'node:assert/strict';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { powerSgd } from '../../../../runtime/plugins/compressors/power-sgd.ts';
import { assertSameRun, trainEach } from '../../bodies/methods/run-file.ts';

const BODIES = `optimizer plain { x = x - 0.1 * average(gradientAt(x)) }
optimizer weighted { x = x - 0.1 * average(gradientAt(x), weight: worker + 1) }`;

const lineWith = (settings: string): string => `train softmaxRegression(iris) with rule
  across workers(4, computeTime: 1 s, compressor: powerSgd, errorFeedback: true${settings})
  on ring(4, bandwidth: 1 kB/s) using ring for 4 steps`;

describe('powerSgd as the compressor of the workers', () => {
  it('gives a body the run of `sgd`, if both start with the same factors', async () => {
    const { build } = powerSgd;
    const seeded: typeof build = (values, setting) => build(values, { ...setting, random: createStream(0, 0, 'q') });
    Object.assign(powerSgd, { build: seeded });
    try {
      const [written, builtIn] = await trainEach(BODIES, lineWith(''), ['plain', 'sgd(0.1)']);
      assertSameRun(written, builtIn);
    } finally {
      Object.assign(powerSgd, { build });
    }
  });

  it('has a note if factors that cannot be summed are timed as an all-reduce', async () => {
    async function withNote(settings: string, rules: readonly string[]): Promise<readonly string[]> {
      const runs = await trainEach(BODIES, lineWith(settings), rules);
      return rules.filter((_, k) => runs[k].notes.some((note) => note.includes('compresses its vector alone')));
    }
    const noted = ['weighted', 'localSgd(0.1, period: 2, participation: 50%)'];
    assert.deepEqual(await withNote('', [...noted, 'plain', 'sgd(0.1)', 'gossipSgd(0.1)']), noted);
    assert.deepEqual(await withNote(', barrier: backupWorkers(1)', ['sgd(0.1)']), ['sgd(0.1)']);
    assert.deepEqual(await withNote(', aggregator: median', ['sgd(0.1)']), []);
  });
});
