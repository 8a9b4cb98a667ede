/** Three ways to choose features whose products approximate a Gaussian kernel. */
import type { Dataset } from '../../../api/oracles.ts';
import type { RandomStream } from '../../../api/random.ts';
import { createWhitening, drawSamples, type FeatureMap, kernelMatrix, project } from './gaussian-kernel.ts';

/** Candidates for each optimized frequency. */
export const POOL_FACTOR = 10;
/** Training samples on which leverages are computed. */
export const LEVERAGE_ROWS = 300;
/** Keeps the kernel matrix of equal samples positive definite. */
const JITTER = 1e-10;
/** Candidates whose cosines and sines are whitened together. */
const FREQUENCIES_AT_ONCE = 16;

interface Setting {
  readonly train: Dataset;
  readonly nColumns: number;
  readonly gamma: number;
  readonly epsilon: number;
  readonly random: RandomStream;
}

interface Wave {
  readonly frequency: Float64Array;
  /** The importance weight; 1 for a draw from the spectrum of the kernel. */
  readonly weight: number;
}

export const FEATURE_MAPS = { plain, optimized, nystroem };

function plain(setting: Setting): FeatureMap {
  const { nColumns } = setting;
  const waves = drawFrequencies(setting, Math.ceil(nColumns / 2)).map((frequency) => ({ frequency, weight: 1 }));
  return fourierMap(waves, nColumns);
}

function optimized(setting: Setting): FeatureMap {
  const { train, nColumns, gamma, epsilon, random } = setting;
  const count = Math.ceil(nColumns / 2);
  const pool = drawFrequencies(setting, POOL_FACTOR * count);
  const samples = drawSamples(train, LEVERAGE_ROWS, random);
  const whiten = createWhitening(samples, gamma, Math.max(JITTER, samples.nSamples * epsilon));
  const leverages: number[] = [];
  for (let from = 0; from < pool.length; from += FREQUENCIES_AT_ONCE) {
    leverages.push(...leveragesOf(pool.slice(from, from + FREQUENCIES_AT_ONCE), samples, whiten));
  }
  const total = leverages.reduce((a, b) => a + b);
  // Systematic sampling is unbiased, and wastes few columns on duplicates.
  const offset = random.uniform();
  let index = 0;
  let cumulative = leverages[0];
  const waves = Array.from({ length: count }, (_, k): Wave => {
    while (index + 1 < pool.length && cumulative < (total * (k + offset)) / count) cumulative += leverages[++index];
    return { frequency: pool[index], weight: total / (pool.length * leverages[index]) };
  });
  return fourierMap(waves, nColumns);
}

function leveragesOf(
  frequencies: readonly Float64Array[],
  samples: Dataset,
  whiten: (rows: Float64Array) => void,
): number[] {
  const n = samples.nSamples;
  const rows = new Float64Array(2 * frequencies.length * n);
  for (const [k, frequency] of frequencies.entries()) {
    const angles = project(samples, frequency);
    rows.set(angles.map(Math.cos), 2 * k * n);
    rows.set(angles.map(Math.sin), (2 * k + 1) * n);
  }
  whiten(rows);
  const squaredNorm = (row: number): number =>
    rows.subarray(row * n, (row + 1) * n).reduce((sum, value) => sum + value * value, 0);
  return frequencies.map((_, k) => squaredNorm(2 * k) + squaredNorm(2 * k + 1));
}

function nystroem({ train, nColumns, gamma, random }: Setting): FeatureMap {
  const centers = drawSamples(train, nColumns, random);
  const whiten = createWhitening(centers, gamma, JITTER);
  return (samples) => {
    const features = kernelMatrix(samples, centers, gamma);
    whiten(features);
    return features;
  };
}

const drawFrequencies = ({ train, gamma, random }: Setting, count: number): readonly Float64Array[] =>
  Array.from({ length: count }, () =>
    new Float64Array(train.nFeatures).map(() => Math.sqrt(2 * gamma) * random.normal()),
  );

/** A cosine and a sine per wave. In an odd number of columns, the last has their sum, which is also unbiased. */
function fourierMap(waves: readonly Wave[], nColumns: number): FeatureMap {
  return (samples) => {
    const features = new Float64Array(samples.nSamples * nColumns);
    for (const [k, { frequency, weight }] of waves.entries()) {
      const amplitude = Math.sqrt(weight / waves.length);
      const sineColumn = Math.min(2 * k + 1, nColumns - 1);
      const angles = project(samples, frequency);
      for (let i = 0; i < angles.length; i++) {
        features[i * nColumns + 2 * k] = amplitude * Math.cos(angles[i]);
        features[i * nColumns + sineColumn] += amplitude * Math.sin(angles[i]);
      }
    }
    return features;
  };
}
