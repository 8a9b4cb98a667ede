/** Experiments and arguments for tests that go through all parameters of all charts. */

export const SWEEP = [
  'train quadratic([1, 2], noise: 0.5) with sgd(0.01 * rate) for count steps',
  'vary count = [1, 2, 5]',
  'vary rate = [1, 2, 9]',
  'repeat 3',
];
export const COLLECTIVE = ['allreduce 1 MB on ring(4, bandwidth: 1 GB/s) using ring'];
const CURVE = 'x: count, y: loss';
const FIELD = 'x: count, y: rate, value: loss';

/** The required arguments of each kind. */
export const CHARTS: Readonly<Record<string, string>> = {
  line: CURVE,
  bar: CURVE,
  scatter: CURVE,
  heatmap: FIELD,
  contour: FIELD,
  table: 'row: count, value: loss',
  network: '',
};

/** For options whose type does not give a value. */
export const VALUES: Readonly<Record<string, string>> = {
  xMin: '2',
  xMax: '3',
  yMin: '-1',
  yMax: '50',
  valueMin: '-9',
  valueMax: '50',
  size: 'count',
  reference: '0.7',
  xReference: '3',
  centimeters: '6',
};
export const BY_TYPE: Readonly<Record<string, string>> = { text: '"Other"', count: '1', axis: 'rate' };

/** These have an effect only beside another argument. */
export const BESIDE: Readonly<Record<string, string>> = {
  referenceTitle: 'reference: 0.7',
  xReferenceTitle: 'xReference: 3',
  columnLabels: 'column: rate',
};
