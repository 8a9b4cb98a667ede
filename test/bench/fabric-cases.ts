/** Collectives with hashed and sprayed routes, for which no fast path applies. */
import type { Case } from './cases.ts';
import { runLines } from './cluster-cases.ts';

const podOf = (leaves: number, ranks: number): string =>
  `leafSpine(leaves: ${leaves}, ranks: ${ranks}, spines: ${ranks}, bandwidth: 400 Gbps, latency: 1 us)`;

const SCATTERED = `placed(${podOf(32, 32)}, [32 * (r mod 32) + r div 32 for r in 0 ..< 1024])`;

const caseOf = (name: string, line: string, routes: string): Case => ({
  name,
  prepare: () => runLines([`${line}\nroutes ${routes}`], 'time'),
});

export const FABRIC_CASES: readonly Case[] = [
  caseOf('hashed all-to-all on 128 ranks', `alltoall 1 GiB on ${podOf(8, 16)} using direct`, 'ecmp'),
  caseOf('hashed ring all-reduce on 1,024 ranks', `allreduce 1 GiB on ${podOf(32, 32)} using ring`, 'ecmp'),
  caseOf('the same with every message across the spines', `allreduce 1 GiB on ${SCATTERED} using ring`, 'ecmp'),
];
