/** Nodes of GPUs with NVSwitch, connected by rails: the GPUs at the same position in all nodes share a separate network. */
import { defineTopology } from '../../api/descriptor.ts';
import {
  buildPod,
  checkNodeLatency,
  checkUnits,
  LINK_PARAMS,
  nameInPod,
  partsOfPod,
  podShape,
  REDUCTION_PARAM,
  UNIT_PARAMS,
  unusedBetweenNodes,
} from '../../networks/index.ts';

export const superpod = defineTopology({
  name: 'superpod',
  summary:
    'A rail-optimized cluster: nodes of GPUs with NVSwitch, and a switch or fat-tree for the GPUs at each position.',
  calledElsewhere: ['gpu', 'node', 'cluster', 'nvlink', 'server', 'rail', 'pod'],
  doc: `The network has m nodes with g GPUs each. Inside a node, all GPUs are connected to one NVSwitch (see \`dgx\`). Each GPU also has a NIC, and the NICs
with index i in all nodes form rail i. In a single unit of u nodes, each rail is one switch. With several units, each rail is a fat-tree with two
levels: it has one leaf switch per unit, and each leaf has cables to all \`s = u / r\` spine switches of the rail, where r is the oversubscription.
Different rails are only connected inside nodes.

- **Ranks** \`n = m g\`, node by node: rank r is GPU \`r mod g\` of node \`floor(r / g)\`.
- **Switches** first m NVSwitches, then the leaves, unit by unit and in each by rail, then the spines, rail by rail.
- **Directed links** \`2 n\` to NVSwitches, \`2 n\` to leaves, and \`2 s\` per leaf of several units. A single node has no NICs, and
  nodes with a single GPU have no NVSwitch.
- **Degree** 2 at a rank: NVSwitch and NIC.
- **Diameter** 4 links within a unit, 6 across units. The same rail is 2 links away, across units 4.
- **Bisection** n directed links between two halves of the nodes of a unit, \`n / r\` between two halves of the units.
- **Order of links** at a rank: to the NVSwitch, then to its rail; at a leaf: to the GPUs by node, then to the spines.

**Routes** are shortest paths. To a GPU on another rail, a message first goes over NVLink to the local GPU on that
rail, as in NCCL (PXN). Between units, the number of the source node selects the spine, so that the nodes of a unit use different ones.

**Validated**: tests check links, degree, diameter, bisection and routes; the time of the hierarchical all-reduce is exactly \`2 (g-1) (2
l + S/(g b)) + 2 (m-1) (2 L + S/(n B))\`, with l and b inside nodes, L and B on rails.`,
  cites: [
    {
      authors: 'W. Wang, M. Ghobadi, K. Shakeri, Y. Zhang, N. Hasani',
      title: 'Rail-only: A Low-Cost High-Performance Network for Training LLMs with Trillion Parameters',
      venue: 'IEEE Symposium on High-Performance Interconnects',
      year: 2024,
    },
    {
      authors: 'NVIDIA',
      title:
        'DGX SuperPOD: Next Generation Scalable Infrastructure for AI Leadership, reference architecture for DGX H100',
      venue: 'NVIDIA Corporation',
      year: 2023,
    },
  ],
  params: {
    nodes: {
      kind: 'count',
      min: 1,
      doc: 'Number of nodes, each of `gpus` ranks.',
      suggestions: ['2', '4', '32'],
    },
    gpus: {
      kind: 'count',
      default: 8,
      min: 1,
      doc: 'Number of GPUs in each node, which is also the number of rails.',
      suggestions: ['8', '4'],
    },
    bandwidth: {
      ...LINK_PARAMS.bandwidth,
      doc: 'Bandwidth between each GPU and NVSwitch per direction, all planes together.',
      suggestions: ['300 GB/s', '450 GB/s'],
    },
    latency: {
      ...LINK_PARAMS.latency,
      doc: 'Latency of a cable between a GPU and NVSwitch; a message between two GPUs of a node pays it twice.',
    },
    networkBandwidth: {
      knownAs: ['NIC bandwidth', 'inter-node bandwidth'],
      ...LINK_PARAMS.bandwidth,
      synonyms: ['ib bandwidth', 'infiniband bandwidth'],
      calledElsewhere: ['bw', 'link bandwidth'],
      doc: 'Bandwidth per direction of each NIC and of each cable between leaf and spine switches.',
      suggestions: ['200 Gbps', '400 Gbps'],
    },
    networkLatency: {
      ...LINK_PARAMS.latency,
      synonyms: [],
      calledElsewhere: ['delay', 'link latency', 'ib latency', 'infiniband latency', 'inter-node latency'],
      doc: 'Latency of each cable of a rail; a message between two nodes of a unit pays it twice.',
      suggestions: ['1 us', '2 us'],
    },
    interfaces: LINK_PARAMS.interfaces,
    ...UNIT_PARAMS,
    ...REDUCTION_PARAM,
  },
  knownAs: ['rail-optimized network'],
  examples: [
    'superpod(4, bandwidth: 300 GB/s, latency: 500 ns, networkBandwidth: 200 Gbps, networkLatency: 1 us)',
    'superpod(32, gpus: 8, bandwidth: 450 GB/s, networkBandwidth: 400 Gbps, nodesPerUnit: 8, oversubscription: 2)',
  ],
  check: (values) => [...checkUnits('superpod', values), ...checkNodeLatency(values)],
  cluster: (values) => {
    const { nodes, gpus, bandwidth, latency, networkBandwidth, networkLatency, oversubscription } = values;
    if (values.interfaces > 0) return undefined;
    const { nUnits, perUnit } = partsOfPod(values);
    const links = { bandwidth, latency, networkBandwidth, networkLatency };
    const units = nUnits > 1 && { units: { nodes: perUnit, oversubscription } };
    const reduces = values.inNetworkReduction;
    return { nodes, gpus, inside: 'switch', ...links, reduces, railsReduce: reduces, ...units };
  },
  unused: ({ nodes }) => unusedBetweenNodes(nodes),
  shape: (values) => podShape(values),
  vertexName: nameInPod,
  build: (values) => buildPod(values),
});
