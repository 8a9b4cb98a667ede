/**
 * Proofs of schedules, which the checker runs after typing and before every run. Schedules
 * are built before the clock starts. `ring` and `bucket` are symmetric and proved from one rank; the full proof is measured too.
 */
import { runToEnd } from '../../runtime/base/numbers/run-to-end.ts';
import { proveAllReduce } from '../../runtime/collectives/proof/prove.ts';
import { scheduleRefusal } from '../../runtime/collectives/schedule/schedule-refusal.ts';
import { buildAlgorithm, buildTopology } from '../runtime/collectives/schedule/built.ts';
import type { Case } from './cases.ts';

const ALGORITHMS = [
  'ring',
  'ring2d',
  'halvingDoubling',
  'recursiveDoubling',
  'doubleBinaryTree',
  'multitree',
  'swing',
  'bucket',
  'direct',
  'treePacking',
];

const SIDES = [8, 32];

export const PROOF_CASES: readonly Case[] = SIDES.flatMap((side) =>
  ALGORITHMS.flatMap((algorithm) => {
    const name = `proof of ${algorithm}, ${side}x${side} torus`;
    const looksTheSame = algorithm === 'bucket' || algorithm === 'direct';
    return [
      { name, prepare: proof(algorithm, side, false) },
      ...(looksTheSame ? [{ name: `${name}, whole`, prepare: proof(algorithm, side, true) }] : []),
    ];
  }),
);

function proof(algorithm: string, side: number, whole: boolean): Case['prepare'] {
  return () => {
    const network = buildTopology('torus', { dims: [side, side], bandwidth: 16e9, latency: 150e-9 });
    const schedule = buildAlgorithm(algorithm, network);
    return () => {
      // A copy, because the verdict on a schedule is cached.
      const fault = whole ? proveAllReduce(schedule, network) : runToEnd(scheduleRefusal({ ...schedule }, network));
      if (fault) throw new Error(fault.message);
      return schedule.nSteps;
    };
  };
}
