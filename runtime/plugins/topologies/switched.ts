/** All ranks at one crossbar switch. */
import { defineTopology } from '../../api/descriptor.ts';
import type { NetworkShape } from '../../api/network.ts';
import { FASTEST_HOST } from '../../nccl/index.ts';
import { buildCrossbar, crossbarShape, LINK_PARAMS, REDUCTION_PARAM } from '../../networks/index.ts';

export const switched = defineTopology({
  name: 'switched',
  summary: 'All ranks connected to one crossbar switch, with one cable each.',
  calledElsewhere: ['node', 'cluster', 'server', 'switch', 'crossbar', 'ethernet'],
  doc: `Every rank has one cable to the switch, and every message uses two links: from its source to the switch, and from there to its
destination. The switch forwards a message as soon as its head arrives (cut-through), and messages between different pairs of ranks do
not delay each other. Each rank sends and receives one message at a time, because its cable carries one message per direction.

- **Directed links** \`2 n\`.
- **Diameter** 2 links, so every message pays \`latency\` twice.
- **Order of links** at the switch: to the ranks in ascending order.

Two messages for one rank share its downlink, in order of arrival; buffers are unlimited, so a message that waits in the switch does
not delay its sender.

**For \`nccl\`**, the ranks are separate hosts below 100 GB/s, and the GPUs of one server from there on. \`oneServer\` decides
otherwise, as for GPUs on PCIe.

**Validated** ring and halving-doubling at 8 and 64 ranks equal the congestion-unaware \`Switch\` of ASTRA-sim 2.0 within 0.15 %: there,
too, a message has two latencies. The congestion-aware back end of ASTRA-sim stores each message completely in the switch before it
forwards it, and takes up to twice as long; this is not modelled here.`,
  cites: [
    {
      authors: 'W. J. Dally, B. Towles',
      title: 'Principles and Practices of Interconnection Networks, chapter 6',
      venue: 'Morgan Kaufmann',
      year: 2004,
    },
  ],
  params: {
    nodes: {
      kind: 'count',
      min: 1,
      doc: 'Number of ranks on the switch.',
      suggestions: ['4', '8', '16', '64'],
    },
    ...LINK_PARAMS,
    ...REDUCTION_PARAM,
    oneServer: {
      kind: 'boolean',
      optional: true,
      doc: 'Whether the ranks are the GPUs of one server, or separate hosts. It selects the overheads of `nccl`. Default: one server from 100 GB/s on.',
    },
  },
  knownAs: ['star'],
  examples: [
    'switched(8, bandwidth: 50 GB/s, latency: 500 ns)',
    'switched(64, bandwidth: 400 Gbps, inNetworkReduction: true)',
  ],
  shape: shapeOf,
  build: (values) => buildCrossbar(shapeOf(values), values),
});

interface Switch {
  readonly nodes: number;
  readonly bandwidth: number;
  readonly inNetworkReduction: boolean;
  readonly oneServer?: boolean;
}

function shapeOf({ nodes, bandwidth, inNetworkReduction, oneServer }: Switch): NetworkShape {
  const shape = crossbarShape(nodes, inNetworkReduction);
  if (oneServer) return { ...shape, groupsStatedBy: 'argument' };
  return oneServer === false || bandwidth < FASTEST_HOST ? { ...shape, areHosts: true } : shape;
}
