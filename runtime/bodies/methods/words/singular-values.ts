/** Words that apply a function to the singular values of a matrix: the polar factor and the pseudoinverse. */
import { Matrix, SingularValueDecomposition } from 'ml-matrix';
import { reshape, type Tensor } from '../tensor.ts';
import { addMatrix, matrixOf } from './matrices.ts';
import { writing } from './vectors.ts';
import { MATRIX_PARAM, type Outline, sized, type Word } from './word.ts';

/** Fraction of the largest singular value below which one is rounding error. */
const NEGLIGIBLE = 1e-12;

/** `U g(S) V^T`, with `g(s) = s ^ exponent` above the cutoff and 0 up to it. `undefined` unless all numbers are finite. */
function decomposed(a: Tensor, exponent: 0 | -1, cutoff: number) {
  // The iteration does not end on other numbers.
  if (!a.data.every(Number.isFinite)) return undefined;
  const svd = new SingularValueDecomposition(matrixOf(a), { autoTranspose: true });
  const least = Math.max(cutoff, NEGLIGIBLE * svd.norm2);
  const s = svd.diagonal;
  const g = s.map((value) => (value > least ? value ** exponent : 0));
  return { u: svd.leftSingularVectors, v: svd.rightSingularVectors, s, g, exponent };
}

type Decomposed = ReturnType<typeof decomposed>;

function write(out: Float64Array, parts: Decomposed, isTransposed: boolean): void {
  const result = parts?.u.mulRowVector(parts.g).mmul(parts.v.transpose());
  if (result) out.set((isTransposed ? result.transpose() : result).to1DArray());
  else out.fill(Number.NaN);
}

/** Adds the gradient by the matrix, given the gradient by `U g(S) V^T`. Dropped singular values stay dropped. */
function addGradient(into: Float64Array | undefined, parts: Decomposed, by: Matrix): void {
  if (!parts) return;
  const { u, v, s, g, exponent } = parts;
  const [left, right] = [u.transpose().mmul(by), by.mmul(v)];
  const inner = left.mmul(v);
  // Within the spans of U and V, the symmetric and the skew part have divided differences of g as factors.
  const within = Matrix.zeros(s.length, s.length);
  for (const i of s.keys()) {
    for (const j of s.keys()) {
      if (g[i] === 0 && g[j] === 0) continue;
      const ofSymmetric = g[i] > 0 && g[j] > 0 ? exponent * g[i] * g[j] : (g[i] - g[j]) / (s[i] - s[j]);
      const [one, other] = [inner.get(i, j), inner.get(j, i)];
      within.set(i, j, (ofSymmetric * (one + other) + ((g[i] + g[j]) / (s[i] + s[j])) * (one - other)) / 2);
    }
  }
  const ratios = g.map((value, i) => value && value / s[i]);
  const outsideV = left.sub(inner.mmul(v.transpose())).mulColumnVector(ratios);
  const outsideU = right.sub(u.mmul(inner)).mulRowVector(ratios);
  addMatrix(into, outsideU.add(u.mmul(within)).mmul(v.transpose()).add(u.mmul(outsideV)));
}

const time = ([v]: [Outline?]): number =>
  v ? 10_000 + v.rows * v.columns * (150 + 40 * Math.min(v.rows, v.columns)) : 0;

export const SVD_WORDS: readonly Word[] = [
  {
    name: 'polar',
    acceleratorWork: 'decomposition',
    doc: 'The orthogonal factor `U @ transpose(V)` of the singular value decomposition, which Muon approximates. Singular values below 1e-12 times the largest one are dropped.',
    params: [MATRIX_PARAM],
    gives: 'vector',
    time,
    start: writing((out, _host, v: Tensor) => write(reshape(out, v.rows, v.columns), decomposed(v, 0, 0), false)),
    back: (by, [v]: Tensor[], [into]) => addGradient(into, decomposed(v, 0, 0), matrixOf({ ...v, data: by })),
  },
  {
    name: 'pinv',
    acceleratorWork: 'decomposition',
    doc: 'The pseudoinverse: `pinv(a) @ b` is the least-squares solution of `a @ w = b`. Singular values up to `cutoff`, or below 1e-12 times the largest one, are dropped.',
    params: [
      MATRIX_PARAM,
      { name: 'cutoff', takes: 'real', default: 0, min: 0, doc: 'The largest singular value that is treated as 0.' },
    ],
    gives: 'vector',
    shape: ([v]: [Outline?]) => sized(v?.columns, v?.rows),
    time,
    start: writing((out, _host, v: Tensor, cutoff: number) =>
      write(reshape(out, v.columns, v.rows), decomposed(v, -1, cutoff), true),
    ),
    back: (by, [v, cutoff]: [Tensor, number], [into], result) =>
      addGradient(into, decomposed(v, -1, cutoff), matrixOf({ ...result, data: by }).transpose()),
  },
];
