/** A random quadratic for each worker. Their mean has the given curvatures, and its minimum at the origin. */
import type { Problem, ProblemSetting } from '../../../api/problem.ts';
import { dataOwnerOf } from '../../../training/index.ts';

interface Spread {
  readonly minimumSpread: number;
  readonly curvatureSpread: number;
  readonly noise: number;
}

export function localQuadratics(
  meanCurvatures: Float64Array,
  { minimumSpread, curvatureSpread, noise }: Spread,
  setting: ProblemSetting,
): Pick<Problem, 'gradient' | 'batchLoss' | 'local' | 'smoothness'> {
  const { nWorkers, nWithoutData = 0, random } = setting;
  const dimension = meanCurvatures.length;
  const owners = Array.from({ length: nWorkers - nWithoutData }, () => ({
    curvatures: new Float64Array(dimension),
    minimum: new Float64Array(dimension),
  }));
  for (let i = 0; i < dimension; i++) {
    const draws = owners.map(() => random.uniform());
    const center = meanOf(draws);
    const radius = maxOf(draws.map((draw) => Math.abs(draw - center))) || 1;
    const factors = draws.map((draw) => 1 + (curvatureSpread * (draw - center)) / radius);
    const minima = owners.map(() => minimumSpread * random.normal());
    const shift = meanOf(minima.map((minimum, k) => factors[k] * minimum));
    for (const [k, { curvatures, minimum }] of owners.entries()) {
      curvatures[i] = factors[k] * meanCurvatures[i];
      minimum[i] = minima[k] - shift;
    }
  }
  const quadraticOf = (worker: number) => owners[dataOwnerOf(worker, setting)];
  function lossAt(x: Float64Array, worker: number): number {
    const { curvatures, minimum } = quadraticOf(worker);
    return curvatures.reduce((sum, curvature, i) => sum + (curvature * (x[i] - minimum[i]) ** 2) / 2, 0);
  }
  return {
    gradient(x, out, stream, worker = 0) {
      const { curvatures, minimum } = quadraticOf(worker);
      if (noise > 0) stream.fillNormal(out);
      else out.fill(0);
      for (let i = 0; i < dimension; i++) out[i] = curvatures[i] * (x[i] - minimum[i]) + noise * out[i];
    },
    batchLoss: (x, _stream, worker) => lossAt(x, worker),
    local: { measure: (x, worker) => ({ loss: lossAt(x, worker) }) },
    smoothness: (worker) => maxOf([...(worker === undefined ? meanCurvatures : quadraticOf(worker).curvatures)]),
  };
}

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;
const maxOf = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b));
