/** A synthesized all-reduce for any network: assigns chunks to free links, event by event. */

import type { Finding } from '../../api/issue.ts';
import type { Network, NetworkShape } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { cacheRecent } from '../../base/index.ts';
import { reversedNetwork, treeSchedule } from '../../collectives/index.ts';
import { simulateFlow, writeSchedule } from '../../engines/index.ts';
import { defineOrderingAlgorithm } from '../../networks/index.ts';
import { matchingsOf } from './synthesized/matchings.ts';

/** The search takes a few seconds with this number of ranks. */
const MAX_DIRECT = 1024;
const MAX_SWITCHED = 256;
/** B, the assumed size if no message is known, and for smaller messages. */
const UNKNOWN_SIZE = 2 ** 20;
/** Up to this number of ranks, a simulation takes some tenths of a second. */
const MAX_SIMULATED = 128;

export const synthesized = defineOrderingAlgorithm({
  name: 'synthesized',
  summary: 'Assigns chunks greedily to free links, for any network.',
  doc: `The message of S bytes is split into n chunks, one per rank. An all-gather is constructed event by event: at every moment each link that is free takes a
chunk that its source has and its destination neither has nor awaits, choosing the chunk that the fewest ranks have. The reduce-scatter is the same
schedule in reverse; if the two directions of the links differ, it is constructed on the reversed graph. This is TACOS's matching on the time-expanded network; where TACOS chooses at random, here the rarest chunk goes first, and the
same network always gives the same schedule. Four variants are tried and the fastest is taken: links choose in index order, or those with the fewest
candidate chunks first; and a link is free again once a chunk has been sent, or once it has arrived. Where links differ, the same is tried with all of
them as slow as the slowest, and with slow links that prefer chunks which no rank behind them can supply over fast links.

**Slow links** stay idle if using them would finish later: the search is repeated without the slow links that the network can do without, and with
these links for early chunks only. On up to ${MAX_SIMULATED} ranks, a simulation selects among these schedules. A very slow cable therefore costs about as much as a missing one.

**Cost** \`2 T (L + S / (n B))\` for large messages, where L and B are the latency and bandwidth of a link, and T is the number of rounds in each of the two phases.

Each rank must receive n - 1 chunks, and a link carries one chunk per round. So T is at least \`n (n - 1)\` divided by the number of links, and at least \`n - 1\`
divided by the links of the rank that has the fewest. The search reaches the larger of these bounds on square meshes of side 3 to 8, and on the tori 4 x 4, 6 x 6,
8 x 8 and 4 x 4 x 4. MultiTree needs one round more on the first three of these tori. On the tori 3 x 3 and 5 x 5, the search is one round above the bound. On a
switch it takes n - 1 rounds.

On a mesh, the corners are the bottleneck, because each receives nearly the whole message through two links in both phases. \`treePacking\` has no phases, and avoids this.

**Rounds** Where all links are alike and a link is busy until its chunk has arrived, the schedule is a sequence of rounds, kept
in lock-step so that no rank runs ahead and takes a link from another: a round costs one latency, and the barrier between rounds is free. \`size\` is the message size that the schedule is optimized for: for small messages, ranks proceed without rounds.

**Switches** A chunk takes a path through switches whose links are all free, to the nearest ranks that lack it; among these to
the one that follows the sender by number.

**Needs** at most 1,024 ranks, with switches at most 256 ranks and switches.

**Validated** the number of rounds reaches the bounds above: 8 per phase on the 4 x 4 mesh, as in the TACOS rows of the SuperMesh artifact. Run at 64 MiB, 16
GB/s and 150 ns it takes \`2 T (L + S / (n B))\` within 3 % on these meshes and tori.`,
  cites: [
    {
      authors: 'W. Won, M. Elavazhagan, S. Srinivasan, S. Gupta, T. Krishna',
      title: 'TACOS: Topology-Aware Collective Algorithm Synthesizer for Distributed Machine Learning',
      venue: 'MICRO',
      year: 2024,
    },
  ],
  params: {
    size: {
      kind: 'bytes',
      default: 0,
      doc: 'Message size for which the schedule is computed; it works for other sizes too. 0 takes the size of the message, rounded to the nearest power of two and at least 1 MiB.',
      suggestions: ['64 KiB', '1 MiB', '64 MiB'],
    },
  },
  examples: ['synthesized', 'synthesized(size: 64 MiB)'],
  searches: true,
  keepsLinksApart: () => true,
  requires: needsFewRanks,
  forMessage: (values, size) =>
    values.size > 0 || size <= UNKNOWN_SIZE ? values : { ...values, size: nearestPower(size) },
  build: cacheRecent((network, { size }: { readonly size: number }) => fastestSchedule(network, size || UNKNOWN_SIZE)),
});

/** Planned times ignore that the two phases overlap, so the alternatives for uneven links are simulated. */
function fastestSchedule(network: Network, size: number): Schedule {
  const { nRanks } = network.shape;
  const reversed = reversedNetwork(network, true);
  const reducing = reversed && matchingsOf(reversed, size / nRanks)[0];
  const schedules = matchingsOf(network, size / nRanks).map((gathering) => ({
    ...treeSchedule(network, gathering.trees, reducing?.trees),
    lockstep: gathering.isLockstep && (reducing?.isLockstep ?? true),
  }));
  if (schedules.length === 1 || nRanks > MAX_SIMULATED) return schedules[0];
  const times = schedules.map((schedule) => simulateFlow(network, writeSchedule(network, schedule), size).time);
  return schedules[times.indexOf(Math.min(...times))];
}

/** A training step has messages of many sizes. They share one schedule per power of two. */
const nearestPower = (size: number): number => 2 ** Math.round(Math.log2(size));

function needsFewRanks({ nRanks, nSwitches }: NetworkShape): readonly Finding[] {
  const [most, where] = nSwitches > 0 ? [MAX_SWITCHED, ' and switches'] : [MAX_DIRECT, ''];
  const found = Math.max(nRanks, nSwitches);
  if (found <= most) return [];
  return [
    {
      code: 'algorithm/requires',
      message: `\`synthesized\` matches every chunk with every rank and needs at most ${most} ranks${where}, found ${found}`,
      hint: 'use a smaller topology, or an algorithm made for it, such as `bucket` or `ring`',
    },
  ];
}
