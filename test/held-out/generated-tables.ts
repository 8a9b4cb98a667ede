/** Random tables from no signal to a clear one, each with a small test table and a large one that gives the truth. */
import { pick, seededStream } from '../seeded.ts';
import type { Files } from './project.ts';

const N_FURTHER_ROWS = 1000;

export interface GeneratedCase {
  readonly training: string;
  readonly small: Files;
  readonly large: Files;
}

export function generatedCase(index: number): GeneratedCase {
  const random = seededStream(`held-out rows ${index}`);
  const hasClasses = pick(random, [true, false]);
  const nRows = pick(random, [120, 200, 320]);
  const signal = pick(random, [0, 0.3, 1, 2, 4]);
  const weights = Array.from({ length: pick(random, [4, 8, 16]) }, () => random.normal());
  const threshold = pick(random, [0.3, 1]);
  function row(): string {
    const x = weights.map(() => random.normal());
    const linear = x.reduce((sum, value, j) => sum + value * weights[j], 0) / Math.hypot(...weights);
    const y = signal * (linear + 0.3 * x[0] * x[1]) + random.normal();
    return [
      ...x.map((value) => value.toFixed(2)),
      hasClasses ? String(y > threshold) : (500 + 40 * y).toFixed(1),
    ].join();
  }
  const table = (length: number): string =>
    [[...weights.map((_, j) => `x${j}`), 'y'].join(), ...Array.from({ length }, row)].join('\n');
  const data = `fromCsv("./t.csv", labels: ${hasClasses ? 'classes' : 'standardized'}, test: "./test.csv")`;
  const linear = hasClasses
    ? `softmaxRegression(${data}, batch: 16)`
    : `leastSquares(${data}, batch: 16, intercept: true)`;
  const network = `twoLayerNetwork(${data}, hidden: 16, batch: 16, intercept: true)`;
  const trainings = [
    `${linear} with sgd(0.03) for 400 steps`,
    `${network} with adam(0.001) for 400 steps`,
    `${network} with adam(0.02) for 1000 steps`,
    `${network} with method for 500 steps\nvary method = [sgd(0.03), adam(0.01)]\nrepeat 2`,
    `${network} with adamw(0.01, weightDecay: decay) for 600 steps\nvary decay = [0, 1]`,
    `${network} with adam(0.005) for n steps\nvary n = [100, 800]`,
  ];
  const files = { 't.csv': table(nRows) };
  return {
    training: trainings[index % trainings.length],
    small: { ...files, 'test.csv': table(nRows / 4) },
    large: { ...files, 'test.csv': table(N_FURTHER_ROWS) },
  };
}
