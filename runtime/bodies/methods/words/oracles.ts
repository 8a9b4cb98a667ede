/** Words for what some problems provide to optimizers beside gradients: an energy-based model, or a kernel on a grid. */
import type { EnergyOracle, GridOracle, Oracles } from '../../../api/oracles.ts';
import { EvaluationError } from '../../../base/expr/evaluate.ts';
import { createTensor, reshape, type Shape, shapeText, type Tensor, tensorOn } from '../tensor.ts';
import { transposed } from './matrices.ts';
import { checkWholeModel, trainingOf } from './training.ts';
import { type Around, type CallSize, type Host, type Outline, shapeOf, sized, type Word } from './word.ts';

/** The checker does not see calls in `measure` lines and in the debugger. */
function oracleOf<Name extends 'energy' | 'grid'>(host: Host, oracle: Name, word: string): Oracles[Name] {
  const offered: Partial<Oracles> = trainingOf(host).setting.problem;
  const found = offered[oracle];
  if (found) return found;
  const what = oracle === 'energy' ? 'an energy-based model' : 'a kernel on a grid';
  throw new EvaluationError(`\`${word}\` needs a problem with ${what}`);
}

/** The number of coordinates of a point of the model. */
const coordinatesOf = (host: Host): number => trainingOf(host).setting.facts.models?.dimension ?? 0;

function checkPoints(name: string, points: Shape | undefined, nCoordinates: number | undefined): void {
  if (!points || nCoordinates === undefined || points.rows === nCoordinates) return;
  const expected = `a point with ${nCoordinates} coordinates in each column`;
  throw new EvaluationError(`\`${name}\` takes ${expected}, found ${shapeText(points)}`);
}

/** The rows of a matrix, as views. */
const rowsIn = ({ data, rows, columns }: Tensor): Float64Array[] =>
  Array.from({ length: rows }, (_, i) => data.subarray(i * columns, (i + 1) * columns));

/** Each has the random stream that the built-in training of these models uses, so that a body can draw the same points. */
const drawing = (name: string, doc: string, purpose: string, draw: 'draw' | 'startPoint'): Word => ({
  name,
  doc,
  params: [{ name: 'count', takes: 'count', min: 1, doc: 'The number of points.' }],
  gives: 'vector',
  shape: ([count]: [number?], { problem }) => sized(problem?.models?.dimension, count),
  time: (_, { size }) => 60 * size,
  in: ['optimizer'],
  needs: 'energy',
  place: () => 'own',
  isRandom: true,
  keepsState: true,
  start({ host, worker }) {
    const [energy, out, byRow] = [oracleOf(host, 'energy', name), createTensor(), createTensor()];
    return (count: number) => {
      reshape(out, coordinatesOf(host), count);
      reshape(byRow, count, out.rows);
      for (const point of rowsIn(byRow)) energy[draw](point, host.stream(purpose, worker));
      return transposed(byRow, out);
    };
  },
});

/** A derivative of the energy at some points. `write` gets them as rows. */
const derivative = (
  name: string,
  doc: string,
  shape: (points: Outline | undefined, around: Around) => Shape | undefined,
  write: (out: Tensor, energy: EnergyOracle, weights: Float64Array, points: Tensor) => void,
): Word => ({
  name,
  doc,
  params: [
    { name: 'weights', takes: 'vector', doc: 'All weights of the model, such as `x`.' },
    { name: 'points', takes: 'vector', doc: 'A matrix with a point in each column.' },
  ],
  gives: 'vector',
  shape: ([weights, points]: [Outline?, Outline?], around) => {
    checkWholeModel(name, weights, around.dimension);
    checkPoints(name, points, around.problem?.models?.dimension);
    return shape(points, around);
  },
  time: ([, points]: [Outline?, Outline?], { dimension }: CallSize) => (points?.columns ?? 1) * (200 + 20 * dimension),
  in: ['optimizer'],
  needs: 'energy',
  start({ host }) {
    const [energy, out, byRow] = [oracleOf(host, 'energy', name), createTensor(), createTensor()];
    return (weights: Tensor, points: Tensor) => {
      checkWholeModel(name, weights, host.dimension);
      checkPoints(name, points, coordinatesOf(host));
      write(out, energy, weights.data, transposed(points, byRow));
      return out;
    };
  },
});

export const ENERGY_WORDS: readonly Word[] = [
  drawing(
    'targetSamples',
    'New samples of the target density that an energy-based model learns, as a matrix with one sample in each column.',
    'true samples',
    'draw',
  ),
  drawing('initialSamples', 'New starting points for a sampler, one in each column.', 'sampler start', 'startPoint'),
  derivative(
    'modelScore',
    'The score of the model at each column of `points`: the gradient of its log-density, or of minus the energy, with respect to the point.',
    shapeOf,
    (out, energy, weights, points) => {
      const force = new Float64Array(points.columns);
      const scores = reshape(out, points.columns, points.rows);
      for (const [k, point] of rowsIn(points).entries()) {
        energy.force(weights, point, force);
        for (let i = 0; i < force.length; i++) scores[i * points.rows + k] = -force[i];
      }
    },
  ),
  derivative(
    'energyGradient',
    'The gradient of the energy with respect to the weights, averaged over the columns of `points`.',
    (_, { dimension }) => sized(dimension, 1),
    (out, energy, weights, points) => {
      const sum = reshape(out, weights.length, 1).fill(0);
      for (const point of rowsIn(points)) energy.addSlope(weights, point, 1 / points.rows, sum);
    },
  ),
];

/** A matrix with a row for each point of the grid. */
const ofGrid = (
  name: string,
  doc: string,
  values: (grid: GridOracle) => Float64Array,
  columnsOf: (dims: number | undefined) => number | undefined = () => 1,
): Word => ({
  name,
  doc,
  params: [],
  gives: 'vector',
  shape: (_, { dimension, problem }) => sized(dimension, columnsOf(problem?.grid?.dims)),
  time: () => 0,
  isName: true,
  in: ['optimizer'],
  needs: 'grid',
  start({ host }) {
    const grid = oracleOf(host, 'grid', name);
    const out = tensorOn(values(grid).slice(), grid.density.length, columnsOf(grid.dims));
    return () => out;
  },
});

const pointsOf = ({ side, dims, density }: GridOracle): Float64Array =>
  Float64Array.from(
    { length: density.length * dims },
    (_, k) => Math.floor(Math.floor(k / dims) / side ** (dims - 1 - (k % dims))) % side,
  );

export const GRID_WORDS: readonly Word[] = [
  ofGrid(
    'gridPoints',
    'The integer coordinates of the grid on which the problem `randomFeatures` learns a function, one point in each row. `x` has the value of the learned function at each of them.',
    pointsOf,
    (dims) => dims,
  ),
  ofGrid(
    'kernelSpectrum',
    'The eigenvalues of the kernel of the problem `randomFeatures`, one for each frequency. The frequencies are `gridPoints` divided by the side of the grid.',
    ({ spectrum }) => spectrum,
  ),
  ofGrid(
    'inputDensity',
    'The fraction of the samples at each grid point of the problem `randomFeatures`, as far as the optimizer knows it.',
    ({ density }) => density,
  ),
];
