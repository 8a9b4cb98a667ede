/** Halving-doubling with rank mapping: assigns ranks to a BiGraph so that no two exchanges share a link. */

import type { Finding } from '../../api/issue.ts';
import type { NetworkShape } from '../../api/network.ts';
import { emitHalvingStep, planHalving } from '../../collectives/index.ts';
import { defineOrderingAlgorithm } from '../../networks/index.ts';

export const hdrm = defineOrderingAlgorithm({
  name: 'hdrm',
  summary: 'Halving-doubling on a BiGraph, with ranks arranged so that no two exchanges of a step share a link.',
  doc: `The exchanges are the same as in \`halvingDoubling\`, between numbers 0 .. n - 1 that differ in one bit. Only the mapping of numbers to ranks
differs: numbers with an even count of one bits are in one group of switches, the others in the other group. So every exchange is
between the two groups, over one cable between switches. In the lower group, the upper bits of the number (without the lowest bit)
select the switch, in the upper group the lower bits. So two exchanges between the same pair of switches are always in different steps.

**Cost** with n = 2^p ranks, message size S, latency L and bandwidth B: \`6 log2(n) L + 2 (n - 1) S / (n B)\`, three links on every path
and as few bytes as a ring. The formula is valid if a switch has at most half as many ranks as there are switches. With f times as many
ranks, f exchanges share each cable between switches, which then limits the speed.

**Needs** a BiGraph whose number of switches (at least two) and ranks per switch are powers of two.

**Validated**: the time equals the formula; steps, messages, link uses and the load of every link on BiGraphs of 4 x 8 and 4 x 16 equal
the statistics of the MultiTree authors, whose mapping differs but has the same property.`,
  cites: [
    {
      authors: 'J. Dong, Z. Cao, T. Zhang, J. Ye, S. Wang, F. Feng, L. Zhao, X. Liu, and others',
      title: 'EFLOPS: Algorithm and System Co-Design for a High Performance Distributed Training Platform',
      venue: 'HPCA',
      year: 2020,
    },
  ],
  examples: ['hdrm', 'hdrm()'],
  requires: needsBiGraph,
  build: ({ shape }) => {
    const { nRanks, nSwitches } = shape;
    const rankOf = mapping(nRanks, nSwitches);
    const halving = planHalving(nRanks, (number, round) => number ^ (2 ** round));
    const { nRounds } = halving;
    return {
      nRanks,
      nChunks: nRanks,
      nSteps: 2 * nRounds,
      stepsPerPhase: nRounds,
      emit: (step, out) => emitHalvingStep(halving, step, out, 0, rankOf),
    };
  },
});

/**
 * The lowest bit of a rank follows from its group and its other bits, so each group has the numbers x = 0 .. n/2 - 1. An exchange flips the
 * same bits of x for all ranks. The ranks of a lower switch have equal upper bits of x and different lower bits, which select the upper
 * switch.
 */
function mapping(nRanks: number, nSwitches: number): (number: number) => number {
  const perSwitch = nRanks / nSwitches;
  const half = nSwitches / 2;
  return (number) => {
    const x = number >> 1;
    if (!hasOddBits(number)) return x;
    return nRanks / 2 + (x % half) * perSwitch + Math.floor(x / half);
  };
}

function hasOddBits(number: number): boolean {
  let odd = false;
  for (let rest = number; rest > 0; rest &= rest - 1) odd = !odd;
  return odd;
}

function needsBiGraph({ nRanks, nSwitches, spread, groups }: NetworkShape): readonly Finding[] {
  const isBiGraph = spread === 'destinationSwitch' && nSwitches >= 2 && groups?.size === nRanks / nSwitches;
  const perSwitch = nRanks / nSwitches;
  if (isBiGraph && isPowerOfTwo(nSwitches) && isPowerOfTwo(perSwitch)) return [];
  const found = isBiGraph ? `${nSwitches} switches of ${perSwitch} ranks` : 'another network';
  return [
    {
      code: 'algorithm/requires',
      message: `\`hdrm\` needs a BiGraph whose number of switches and ranks per switch are powers of two, found ${found}`,
      hint: 'use `biGraph(4, 8, ...)`, or `halvingDoubling`, which runs on every network',
    },
  ];
}

function isPowerOfTwo(n: number): boolean {
  return 2 ** Math.round(Math.log2(n)) === n;
}
