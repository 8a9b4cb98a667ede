/** A cable between every two ranks. */
import { defineTopology } from '../../api/descriptor.ts';
import type { NetworkShape } from '../../api/network.ts';
import { buildNetwork, LINK_PARAMS } from '../../networks/index.ts';

export const fullyConnected = defineTopology({
  name: 'fullyConnected',
  summary: 'A cable between every two ranks.',
  doc: `Each rank has a link to each other rank, so no rank forwards messages.

- **Directed links** \`n (n - 1)\`, which grows quadratically: at most 4,096 ranks can be simulated.
- **Degree** \`n - 1\`.
- **Diameter** 1 hop.
- **Bisection** \`n^2 / 2\` directed links for even n.
- **Order of links** at a rank: to its peers in ascending order.

\`bandwidth\` applies to each cable; a rank can send up to \`n - 1\` times as much. With \`interfaces: 1\`, ranks send one message at a time,
as with a single port on an ideal crossbar.

**Validated**: tests count links, degree, diameter and bisection; the time of the ring all-reduce differs from \`FullyConnected\` of
ASTRA-sim by at most 0.15 %.`,
  params: {
    nodes: {
      kind: 'count',
      min: 1,
      doc: 'Number of ranks; each has a link to every other rank.',
      suggestions: ['4', '8', '16', '64'],
    },
    ...LINK_PARAMS,
  },
  knownAs: ['full mesh'],
  calledElsewhere: ['complete graph', 'complete', 'clique'],
  examples: [
    'fullyConnected(8, bandwidth: 50 GB/s, latency: 500 ns)',
    'fullyConnected(16, bandwidth: 25 GB/s, interfaces: 1)',
  ],
  shape: ({ nodes }) => completeShape(nodes),
  build: ({ nodes, bandwidth, latency, interfaces }) =>
    buildNetwork(completeShape(nodes), interfaces, (link) => {
      for (let rank = 0; rank < nodes; rank++) {
        for (let peer = 0; peer < nodes; peer++) {
          if (peer !== rank) link(rank, peer, bandwidth, latency);
        }
      }
    }),
});

function completeShape(nodes: number): NetworkShape {
  return { nRanks: nodes, nSwitches: 0, nLinks: nodes * (nodes - 1), complete: true, diameter: nodes > 1 ? 1 : 0 };
}
