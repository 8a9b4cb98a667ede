/** Tree packing: as many spanning trees as the cables allow. Each tree reduces and broadcasts a part of the message. */

import type { Finding } from '../../api/issue.ts';
import type { NetworkShape } from '../../api/network.ts';
import {
  chunksOfPackedTrees,
  MAX_RANKS_OF_ROOTED,
  packedAllReduce,
  packedHalves,
  packedRooted,
} from '../../collectives/index.ts';
import { defineOrderingAlgorithm } from '../../networks/index.ts';

/** The packing takes about a second with this number of ranks. */
const MAX_RANKS = 512;
const MAX_LINKS = 16384;
const MAX_VERTICES = 2048;

export const treePacking = defineOrderingAlgorithm({
  name: 'treePacking',
  summary: 'As many spanning trees as the links allow, with pipelined chunks, on any network.',
  doc: `Spanning trees are packed into the network so that together they use nearly all of its bandwidth. Each tree carries an equal part of the
message of S bytes, cut into c chunks that follow each other. There are four kinds of trees.

**For an all-gather or reduce-scatter, and an all-reduce with switches or one-way links**, every rank is the root of up to \`shares\` trees: a
reduce-scatter goes up the trees, then an all-gather down. The least time of an all-gather is \`S / n\` times the maximum of \`ranks / bandwidth out\`
over all sets of ranks and switches that exclude at least one rank. Trees that reach it exist on every network with equal links in both directions,
and are found in three steps (ForestColl): a search for the bound by maximum flows, the replacement of switches by direct links between ranks, and the
packing of trees by Edmonds' theorem. The messages take the paths through switches that the trees were made for, and not the routes of the network.
If the network is symmetric, as with identical nodes on rails or in a fat-tree, the trees of one rank are found, and repeated for the others: all ranks then
act in the same way at the same time, and share switches evenly. Where ranks differ and trees are deep, each port of a switch gets one partner if that
costs no bandwidth. Messages then never meet in a switch, and their order on every link is planned, as it is without switches.

**For an all-reduce on up to 64 heterogeneous ranks with switches or unequal links** (32 if messages meet in switches), the trees are undirected if
that is faster: a rank with little bandwidth is a leaf, and sends the message once instead of twice. Up to 12 times \`shares\` trees are grown one after
the other, each with the lowest total cost, where the cost of a cable rises with its load.

**For an all-reduce on a direct network of equal links**, and where the other kinds would be slower, the trees are undirected too. Every cable is
split into q shares, and K trees are packed into them. A chunk is reduced from the leaves to the root, and goes down again while the next ones are
still going up. The rate \`K B / q\` has the limit of Tutte and Nash-Williams: for every way to divide the ranks into p groups, the bandwidth of all
cables between groups over p - 1. The trees are packed exactly, by matroid partition (Roskind and Tarjan), and then made shallower by exchanging
cables. Of all numbers of shares up to \`shares\`, the smallest is taken whose trees come within half a percent of the best: 16 trees in 9 shares on an
8 x 8 mesh, 2 in 1 on a 2D torus, 3 in 1 on a 3D torus.

**For a broadcast or a reduce on up to ${MAX_RANKS_OF_ROOTED} ranks**, all trees have one root, and may use different links in the two directions of a cable. Each tree has the lowest total cost, where the cost of a link rises with its load. Without switches, such trees reach the narrowest cut between the root and another rank.

**Cost** \`S / R (1 + f / c) + 2 h L\` with the rate R of all trees, the latency L, the height h of the tallest tree and f the chunks that it takes to
fill the pipeline, about h. On a direct network of equal links, R is \`links B / (2 (n - 1))\` where the bandwidth bound allows it.

**Chunks** The default is enough chunks to fill the pipeline: up to 40 for trees of every rank, or for each of their levels if ranks differ and messages meet in
switches, about 400 for 64 MiB on an 8 x 8 mesh and 1,700 on the torus. Small messages are split into fewer, since a chunk that takes less time than a
latency gains nothing.

**Pacing** On direct networks, links that serve in order of arrival would be blocked if leaves sent all chunks at once. Where trees share links, a
leaf waits for the result of the chunk one window earlier, where the window is the number of chunks that can be in flight. Receive buffers of limited
size do the same in real systems.

**Needs** at most 512 ranks, 2,048 ranks and switches, and 16,384 links. The search takes less than a second for 32 ranks, and a few seconds for 512. Where
ranks differ and switches are connected to each other, at most 256 ranks.

**Limits** The trees do not use switches that reduce; \`inSwitch\`, \`nvlsTree\` and \`nvlsChain\` do. A schedule is planned with at most 100,000 messages,
so the more heterogeneous ranks there are, the fewer chunks they get: four nodes of MI250 reach 91 to 94 % of the bound.

**Validated** the bound equals the published optimum of ForestColl for two nodes of A100 and for one and two of MI250, and a search over all cuts on
random networks. On 93 of 100 random networks of 3 to 12 ranks, all three collectives run at 97 % of the bound or more, on the others at 86 % or more
(\`npm run bench\`). Packings on direct networks equal a search over all partitions of the ranks on random multigraphs. At 64 MiB, 16 GB/s and 150 ns,
meshes and tori from 3 x 3 to 16 x 16 and 8 x 8 x 8 run at 97 % of the bandwidth bound or more; the 16 x 16 mesh sends six million messages for this
and takes 7 s.`,
  cites: [
    {
      authors: 'G. Wang, S. Venkataraman, A. Phanishayee, J. Thelin, N. Devanur, I. Stoica',
      title: 'Blink: Fast and Generic Collectives for Distributed ML',
      venue: 'MLSys',
      year: 2020,
    },
    {
      authors: 'L. Zhao, S. Maleki, Z. Yang, H. Pourreza, A. Shah, C. Hwang, A. Krishnamurthy',
      title: 'ForestColl: Efficient Collective Communications on Heterogeneous Network Fabrics',
      venue: 'arXiv 2402.06787',
      year: 2024,
    },
    {
      authors: 'J. Roskind, R. E. Tarjan',
      title: 'A note on finding minimum-cost edge-disjoint spanning trees',
      venue: 'Mathematics of Operations Research 10(4)',
      year: 1985,
    },
  ],
  params: {
    chunks: {
      kind: 'count',
      min: 0,
      max: 65536,
      default: 0,
      doc: 'Number of chunks for the part of the message that each tree carries. More chunks fill the pipeline sooner, but take more memory and time to simulate. 0 chooses the number by the message size.',
      suggestions: ['64', '512'],
    },
    shares: {
      kind: 'count',
      min: 1,
      max: 64,
      default: 16,
      doc: 'Maximum number of trees that share a cable; with 1, no two trees use the same cable. With switches, one-way or unequal links: the maximum number of trees per rank.',
      suggestions: ['1', '16', '32'],
    },
  },
  examples: ['treePacking', 'treePacking(chunks: 64, shares: 1)'],
  searches: true,
  requires: needsFewCables,
  forMessage: (values, size, network, collective) => {
    const { shape } = network;
    if (values.chunks > 0 || shape.nRanks === 1 || whatIsInTheWay(shape)) return values;
    return { ...values, chunks: chunksOfPackedTrees(network, values.shares, size, collective) };
  },
  build: packedAllReduce,
  buildInHalves: packedHalves,
  rooted: packedRooted,
});

function needsFewCables(shape: NetworkShape): readonly Finding[] {
  const found = whatIsInTheWay(shape);
  if (found === undefined) return [];
  return [
    {
      code: 'algorithm/requires',
      message: `\`treePacking\` searches trees for at most ${MAX_RANKS} ranks, ${MAX_VERTICES} ranks and switches, and ${MAX_LINKS} links, found ${found}`,
      hint: 'use a smaller topology, or an algorithm that does not search, such as `ring` or `hierarchical`',
    },
  ];
}

function whatIsInTheWay({ nRanks, nSwitches, nLinks }: NetworkShape): string | undefined {
  if (nRanks > MAX_RANKS) return `${nRanks} ranks`;
  if (nRanks + nSwitches > MAX_VERTICES) return `${nRanks + nSwitches} ranks and switches`;
  return nLinks > MAX_LINKS ? `${nLinks} links` : undefined;
}
