/** Attacks in which all corrupted workers know the honest gradients, and send the same one. */
import { newVector } from '../../../api/device/vectors.ts';
import type { Attack, TeamSetting } from '../../../api/team.ts';
import { meanOfColumns } from '../../../training/index.ts';

/**
 * `change` receives the mean of the honest gradients and replaces it by the one that is sent. `honest` has a row per
 * honest worker.
 */
export function commonAttack(
  { nWorkers, nCorrupted, dimension }: TeamSetting,
  change: (mean: Float64Array, honest: Float64Array) => void,
): Attack {
  const nHonest = nWorkers - nCorrupted;
  const sent = newVector(dimension);
  return {
    state: {},
    corrupt(rows) {
      if (nHonest === 0) return;
      const honest = rows.subarray(nCorrupted * dimension);
      meanOfColumns(honest, nHonest, sent);
      change(sent, honest);
      for (let worker = 0; worker < nCorrupted; worker++) rows.set(sent, worker * dimension);
    },
  };
}
