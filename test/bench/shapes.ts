/**
 * The map of shapes: the time of a gradient and of a measurement on 5,000 rows, by features, outputs and batch size. A
 * shape that takes longer than a larger one reveals a slow path. An argument selects problems by a pattern.
 */
import { createStream } from '../../runtime/base/random/random-stream.ts';
import { report } from './rows.ts';
import { buildOnTable, measureAt, randomTable, type TableProblem } from './table-problems.ts';

const N_ROWS = 5000;
const FEATURES = [2, 8, 24, 25, 30, 100, 125, 300];
const BATCHES = [1, 8, 16, 32, N_ROWS];
const OUTPUTS: Readonly<Record<TableProblem, readonly number[]>> = {
  leastSquares: [1],
  logisticRegression: [2],
  softmaxRegression: [2, 5, 8, 10],
  twoLayerNetwork: [2, 10],
  deepNetwork: [2, 10],
};
const LIMIT = 1.3;
/** Each cell keeps its least time, because compilation and other processes only add to it. */
const ROUNDS = 3;
const ROUND_MILLISECONDS = 8;
/** How often the two cells with the worst ratio are timed again, if it exceeds the limit. */
const MAX_RETRIES = 100;

interface Cell {
  /** Features and outputs; for a gradient also the batch size. */
  readonly shape: readonly number[];
  readonly call: () => unknown;
  microseconds: number;
}

function createRow(name: TableProblem, nFeatures: number, nOutputs: number): readonly Cell[] {
  const train = randomTable(N_ROWS, nFeatures, nOutputs);
  const test = randomTable(N_ROWS / 5, nFeatures, nOutputs);
  const random = createStream(0, 0, 'batches');
  return [...BATCHES, undefined].map((batch) => {
    const { problem, x } = buildOnTable(name, train, test, { batch: batch === N_ROWS ? 0 : (batch ?? 8) });
    const out = x.slice();
    function call(): unknown {
      // Problems keep the scores of their last weights.
      x[0] += 1e-9;
      return batch ? problem.gradient(x, out, random) : measureAt(problem, x);
    }
    return { shape: [nFeatures, nOutputs, ...(batch ? [batch] : [])], call, microseconds: Infinity };
  });
}

function time(cell: Cell, milliseconds: number): void {
  const end = performance.now() + milliseconds;
  while (performance.now() < end) {
    // Enough calls for 200 µs, so that reading the clock does not count.
    const nCalls = Math.max(1, Math.round(200 / cell.microseconds));
    const start = performance.now();
    for (let k = 0; k < nCalls; k++) cell.call();
    cell.microseconds = Math.min(cell.microseconds, (1000 * (performance.now() - start)) / nCalls);
  }
}

const isSmaller = ({ shape: a }: Cell, { shape: b }: Cell): boolean =>
  a !== b && a.length === b.length && a.every((size, i) => size <= b[i]);

function worstPair(cells: readonly Cell[]): { small: Cell; large: Cell; ratio: number } {
  return cells
    .flatMap((small) =>
      cells
        .filter((large) => isSmaller(small, large))
        .map((large) => ({ small, large, ratio: small.microseconds / large.microseconds })),
    )
    .reduce((worst, pair) => (pair.ratio > worst.ratio ? pair : worst));
}

const printLine = (items: readonly unknown[]): void =>
  console.log(items.map((item) => `${item}`.padStart(11)).join(''));

function mapProblem(name: TableProblem): void {
  const rows = FEATURES.flatMap((nFeatures) => OUTPUTS[name].map((nOutputs) => createRow(name, nFeatures, nOutputs)));
  const cells = rows.flat();
  for (let round = 0; round < ROUNDS; round++) for (const cell of cells) time(cell, ROUND_MILLISECONDS);
  let worst = worstPair(cells);
  for (let retry = 0; retry < MAX_RETRIES && worst.ratio > LIMIT; retry++) {
    for (const cell of [worst.small, worst.large]) time(cell, 4 * ROUND_MILLISECONDS);
    worst = worstPair(cells);
  }
  console.log(`${name}, in µs`);
  printLine(['features', 'outputs', ...BATCHES.map((batch) => `batch ${batch}`), 'measure']);
  for (const row of rows)
    printLine([...row[0].shape.slice(0, 2), ...row.map((cell) => Number(cell.microseconds.toPrecision(3)))]);
  const remark = `${worst.small.shape.join(' x ')} against ${worst.large.shape.join(' x ')}`;
  report(`${name}: a shape against a larger one`, worst.ratio, 'times', { limit: LIMIT, remark });
}

const pattern = new RegExp(process.argv[2] ?? '');
for (const name of Object.keys(OUTPUTS) as TableProblem[]) if (pattern.test(name)) mapProblem(name);
