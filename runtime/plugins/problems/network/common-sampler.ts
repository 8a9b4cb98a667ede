/** Divides one batch among the workers, whose random streams are equal (`ProblemFacts.drawsTogether`). */
import { drawSample, type Sampler } from '../../../training/index.ts';

/** Each worker draws the whole batch at its first sample, so that the streams stay equal. */
export function createCommonSampler(nSamples: number, batch: number, nWorkers: number): Sampler {
  const drawn = new Int32Array(nWorkers * batch);
  return {
    size: () => batch,
    draw(worker, random, k) {
      if (k === 0) for (let i = 0; i < drawn.length; i++) drawn[i] = drawSample(random, nSamples);
      return drawn[worker * batch + k];
    },
  };
}
