/**
 * A plugin with a topology, the Möbius ladder, and an all-reduce for it. Like every plugin, it only imports `syncline/plugin`;
 * `syncline.config.json` loads it.
 */
import { buildNetwork, count, defineAlgorithm, definePlugin, defineTopology, LINK_PARAMS } from 'syncline/plugin';

const shapeOf = (nodes: number) => ({
  nRanks: nodes,
  nSwitches: 0,
  nLinks: 3 * nodes,
  diameter: Math.ceil(nodes / 4),
});

export const moebius = defineTopology({
  name: 'moebius',
  summary: 'Möbius ladder: a ring in which each rank also has a link to the opposite rank.',
  doc: `Rank \`i\` has cables to its neighbours \`i - 1\` and \`i + 1\` on the ring, and one to the opposite rank \`i + n / 2\`, a rung of
the ladder. So every rank has three cables in networks of any size.

- **Ranks** \`n\`, even and at least 4. With 4 it is the complete graph, with 8 the Wagner graph.
- **Directed links** \`3 n\`. **Diameter** \`ceil(n / 4)\`, half the diameter of a ring.
- **Order of links** at a rank: previous, next, opposite.

**Validated**: links, degrees and diameter agree with a search through the graph, for 4 to 16 ranks.`,
  cites: [
    {
      authors: 'R. K. Guy, F. Harary',
      title: 'On the Möbius ladders',
      venue: 'Canadian Mathematical Bulletin 10(4)',
      year: 1967,
    },
  ],
  params: {
    nodes: count('Number of ranks, which must be even.', {
      min: 4,
      suggestions: ['8', '16', '64'],
    }),
    ...LINK_PARAMS,
  },
  examples: ['moebius(8, bandwidth: 16 GB/s)', 'moebius(16, bandwidth: 25 GB/s, latency: 1 us)'],
  check: ({ nodes }) => {
    if (nodes % 2 === 0) return [];
    return [
      {
        code: 'topology/shape',
        message: `\`moebius\` needs an even number of ranks, found ${nodes}`,
        hint: `use ${nodes - 1} or ${nodes + 1}`,
        param: 'nodes',
      },
    ];
  },
  shape: ({ nodes }) => shapeOf(nodes),
  build: ({ nodes, bandwidth, latency, interfaces }) =>
    buildNetwork(shapeOf(nodes), interfaces, (link) => {
      for (let rank = 0; rank < nodes; rank++) {
        for (const distance of [nodes - 1, 1, nodes / 2]) link(rank, (rank + distance) % nodes, bandwidth, latency);
      }
    }),
});

/** Calls `move` for `length` chunks from `first` on. A range beyond the last chunk continues at chunk 0 in a second call. */
function around(first: number, length: number, nChunks: number, move: (chunk: number, count: number) => void): void {
  const start = ((first % nChunks) + nChunks) % nChunks;
  const untilEnd = Math.min(length, nChunks - start);
  if (untilEnd < length) move(0, length - untilEnd);
  move(start, untilEnd);
}

export const rungRing = defineAlgorithm({
  name: 'rungRing',
  summary: 'An all-reduce for `moebius` that sends as many bytes as a ring with half as many steps.',
  doc: `The message is cut into \`n\` chunks, and \`m = n / 2\`. The sum of chunk \`c\` is computed along the ring, from rank \`c\` over the next
\`m\` ranks: one rank of each opposite pair.

1. **Rungs**: every rank sends half of its chunks to the opposite rank, those whose path on the ring contains that rank.
2. **Ring**: in \`m - 1\` steps, each rank adds its data to the chunk that it has received and sends the sum to the next rank.
3. **Back**: \`m - 1\` steps on the ring send the finished chunks to one rank of each pair, and the rungs to the other.

**Cost** \`n L + 2 (n - 1) S / (n B)\` on a Möbius ladder whose links have latency L and bandwidth B. These are as many bytes as a
ring sends, the minimum, with \`n\` instead of \`2 (n - 1)\` latencies. The algorithm works on every network with an even number of
ranks; if two ranks have no link, the message takes several.

**Validated**: the times equal the formula on Möbius ladders of 4 to 64 ranks. Every schedule is proved before a run.`,
  cites: [
    {
      authors: 'P. Patarasuk, X. Yuan',
      title: 'Bandwidth optimal all-reduce algorithms for clusters of workstations',
      venue: 'Journal of Parallel and Distributed Computing 69(2)',
      year: 2009,
    },
  ],
  examples: ['rungRing'],
  requires: ({ nRanks }) => {
    if (nRanks % 2 === 0 && nRanks >= 4) return [];
    return [
      {
        code: 'algorithm/requires',
        message: `\`rungRing\` needs an even number of ranks from 4, found ${nRanks}`,
        hint: 'use `moebius`, or an even number of nodes',
      },
    ];
  },
  build: ({ shape }) => {
    const n = shape.nRanks;
    const m = n / 2;
    return {
      nRanks: n,
      nChunks: n,
      nSteps: n,
      stepsPerPhase: m,
      emit(step, out) {
        for (let rank = 0; rank < n; rank++) {
          const opposite = (rank + m) % n;
          const next = (rank + 1) % n;
          // The first step sends the chunks whose path contains the opposite rank; the last one, the finished chunks that it lacks.
          if (step === 0) around(opposite - m + 1, m, n, (chunk, many) => out.reduce(chunk, rank, opposite, many));
          else if (step === n - 1) around(rank + 2, m, n, (chunk, many) => out.copy(chunk, rank, opposite, many));
          else if (step < m) out.reduce((rank - step + 1 + n) % n, rank, next);
          else out.copy((rank - step + 1 + n) % n, rank, next);
        }
      },
    };
  },
});

export default definePlugin({ apiVersion: 1, kinds: [moebius, rungRing] });
