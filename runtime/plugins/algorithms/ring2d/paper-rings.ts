/** The 2D ring as the simulator of the MultiTree authors sends it, on a grid of k x k ranks. */
import type { Schedule } from '../../../api/schedule.ts';

/**
 * In each of two rounds, every rank is the root of four chunks, one per direction. A chunk is reduced towards its root
 * and gathered in the opposite direction. Transfers are listed by root, which decides the interfaces that they get.
 */
export function paperRings(k: number): Schedule {
  const stepsPerRound = 2 * (k - 1);
  return {
    nRanks: k * k,
    nChunks: 4 * k,
    nSteps: 2 * stepsPerRound,
    stepsPerPhase: stepsPerRound,
    rounds: 2,
    emit: (step, out) => {
      const inRound = step % stepsPerRound;
      for (let root = 0; root < k * k; root++) {
        const row = Math.floor(root / k);
        const column = root % k;
        for (let direction = 0; direction < 4; direction++) {
          const isAlongRow = direction < 2;
          const at = (distance: number): number => {
            const by = direction % 2 === 0 ? distance : k - distance;
            return isAlongRow ? row * k + ((column + by) % k) : ((row + by) % k) * k + column;
          };
          // In the second round, rows and columns exchange their parts.
          const part = step < stepsPerRound ? direction : direction ^ 2;
          const chunk = part * k + (isAlongRow ? column : row);
          if (inRound < k - 1) out.reduce(chunk, at(k - 1 - inRound), at(k - 2 - inRound));
          else out.copy(chunk, at(inRound - k + 1), at(inRound - k + 2));
        }
      }
    },
  };
}
