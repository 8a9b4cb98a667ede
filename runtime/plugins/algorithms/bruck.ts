/** An all-reduce from Bruck's all-gather and its reverse. Distances increase, or decrease as in PAT of NCCL. */

import { defineAlgorithm } from '../../api/descriptor.ts';
import type { Network } from '../../api/network.ts';
import { bruckExchange } from './shared/exchange.ts';

export const bruck = defineAlgorithm({
  name: 'bruck',
  summary: 'Reduce-scatter and all-gather in log2 n steps each for any number of ranks, like Bruck or PAT.',
  doc: `The message of S bytes is split into n chunks; chunk r is reduced to rank r. In the all-gather, each rank sends its chunks to the
ranks 1, 2, 4, .. before it, so that the number of chunks per rank doubles in each step; the last step sends the missing ones. The
reduce-scatter has the same steps in reverse. The number of ranks need not be a power of two.

**Order** \`nearFirst\` is the order of Bruck: 1 chunk at distance 1, 2 at distance 2, .., so the largest messages have the largest
distance. \`farFirst\` is the order of PAT in NCCL: first 1 chunk at the largest distance, at the end half of all chunks at distance 1.
This is better if ranks with neighbouring numbers are close. Its chunks are not contiguous, so they are separate messages here.

**Cost** with p = log2(n) rounded up, latency L between two ranks and bandwidth B: \`2 p L + 2 (n - 1) S / (n B)\`. Bruck's order takes exactly
this time on a switch, for any n: there, a rank begins a step when it has received the previous one. Elsewhere, and with the order of PAT,
each message starts as soon as its chunks have arrived, so that steps overlap. If each pair has a link of its own, the time is then at most the formula;
where messages share links, as on a ring or on several switches, it can be longer.

**Validated**: the time equals the formula for \`nearFirst\` on a switch with 2 to 20 ranks, with the flow and analytic engines, and on 2, 8 and 64
fully connected ranks; tests check steps and bytes on all networks.`,
  cites: [
    {
      authors: 'J. Bruck, C.-T. Ho, S. Kipnis, E. Upfal, D. Weathersby',
      title: 'Efficient Algorithms for All-to-All Communications in Multiport Message-Passing Systems',
      venue: 'IEEE Transactions on Parallel and Distributed Systems 8(11)',
      year: 1997,
    },
    {
      authors: 'S. Jeaugey',
      title: 'PAT: a new algorithm for all-gather and reduce-scatter operations at scale',
      venue: 'arXiv 2506.20252',
      year: 2025,
    },
  ],
  params: {
    order: {
      kind: 'choice',
      doc: 'Order of the distances in the all-gather; the reduce-scatter uses the reverse order.',
      default: 'nearFirst',
      choices: {
        nearFirst:
          'Distance 1, then 2, 4, ..: the order of Bruck, which sends the largest messages over the largest distance.',
        farFirst:
          'The largest distance first, halving in each step. This is the order of PAT in NCCL, which sends only single chunks over the largest distance.',
      },
    },
  },
  examples: ['bruck', 'bruck(order: farFirst)'],
  calledElsewhere: ['pat'],
  exchange: (_network, _values, loads) => bruckExchange(loads),
  build: (network, { order }) => {
    const { nRanks } = network.shape;
    const nRounds = Math.ceil(Math.log2(nRanks));
    const distanceIn = (step: number): number => {
      const round = step >= nRounds ? step - nRounds : nRounds - 1 - step;
      return 2 ** (order === 'nearFirst' ? round : nRounds - 1 - round);
    };
    // On one switch, a message that starts early only delays the previous step, which all ranks wait for.
    const waits = order === 'nearFirst' && isOnOneSwitch(network);
    /** If ranks wait, the largest message comes last. It then arrives last, whether messages queue or share the port. */
    const messagesOf = (step: number, holder: number): readonly Range[] => {
      const ranges = (order === 'nearFirst' ? rangesOf : singleChunks)(nRanks, distanceIn(step), holder);
      return waits ? ranges.toSorted((a, b) => a.count - b.count) : ranges;
    };
    const lastChunkTo = (rank: number, step: number): number =>
      messagesOf(step, step >= nRounds ? (rank + distanceIn(step)) % nRanks : rank).at(-1)!.chunk;
    return {
      nRanks,
      nChunks: nRanks,
      nSteps: 2 * nRounds,
      stepsPerPhase: nRounds,
      emit: (step, out) => {
        const distance = distanceIn(step);
        for (let holder = 0; holder < nRanks; holder++) {
          const other = (holder - distance + nRanks) % nRanks;
          const isGathering = step >= nRounds;
          const after = waits && step > 0 ? lastChunkTo(isGathering ? holder : other, step - 1) : -1;
          for (const { chunk, count } of messagesOf(step, holder)) {
            if (isGathering) out.copy(chunk, holder, other, count, -1, after);
            else out.reduce(chunk, other, holder, count, -1, after);
          }
        }
      },
    };
  },
});

/** Whether each rank has one link, and all lead to the same switch. */
function isOnOneSwitch({ shape: { nRanks }, to, outStart, outLinks }: Network): boolean {
  return outStart[nRanks] === nRanks && outLinks.subarray(0, nRanks).every((link) => to[link] === to[outLinks[0]]);
}

interface Range {
  readonly chunk: number;
  readonly count: number;
}

/**
 * A rank holds `distance` consecutive chunks, beginning with its own. It sends them to the rank at this distance before it, without those
 * that this rank already has.
 */
function rangesOf(nRanks: number, distance: number, holder: number): readonly Range[] {
  const count = Math.min(distance, nRanks - distance);
  const untilLast = Math.min(count, nRanks - holder);
  const first = { chunk: holder, count: untilLast };
  return count > untilLast ? [first, { chunk: 0, count: count - untilLast }] : [first];
}

/** A rank holds every second multiple of `distance`, counted from its own chunk. */
function singleChunks(nRanks: number, distance: number, holder: number): readonly Range[] {
  const length = Math.ceil((nRanks - distance) / (2 * distance));
  return Array.from({ length }, (_, nth) => ({ chunk: (holder + 2 * nth * distance) % nRanks, count: 1 }));
}
