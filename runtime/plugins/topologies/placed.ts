/** Some ranks of a network, as a scheduler gives them to a job. */
import { type BoundKind, defineTopology, type TopologyDescriptor } from '../../api/descriptor.ts';
import type { Finding } from '../../api/issue.ts';
import { checkSize } from '../../api/limits.ts';
import type { NetworkShape } from '../../api/network.ts';
import { buildNetwork, placedStructure, withAllSwitches } from '../../networks/index.ts';

export const placed = defineTopology({
  name: 'placed',
  since: '0.5.0',
  summary: 'The cables of another network, with only some of its ranks, in a given order.',
  calledElsewhere: ['placement', 'subset', 'allocation'],
  doc: `Rank i of the job runs on rank \`ranks[i]\` of the network. The other ranks are idle, or run the jobs of \`beside\` lines. Messages take the routes
of the whole network.

- **Ranks** the ranks of the list, in its order, which rings follow.
- **Switches** the switches of the network, and then its idle ranks.
- **Idle ranks** forward no messages, because a library cannot use GPUs that its job does not own. The exceptions are the routers of a grid, and jobs
  that have no other path; the result then has a note.
- **Nodes** If the list takes the same number of ranks from each node or leaf that it touches, one after the other, hierarchical algorithms see these as
  nodes. Otherwise each rank counts as a node. \`nccl\` and \`best\` first sort the ranks by host, as NCCL does.
- **Grid and GPU** A box of a grid, listed in ascending order, is a grid. The GPU type stays the same.

**Validated**: with all ranks in their order, the times are the same as on the whole network. Two rings on one fabric are compared with the packet simulator
htsim in \`docs/evidence/fabrics.md\`.`,
  cites: [],
  params: {
    network: {
      kind: 'kind',
      of: 'topology',
      doc: 'The whole network, with all its ranks.',
      suggestions: ['leafSpine(4, 4, 4, bandwidth: 400 Gbps)'],
    },
    ranks: {
      kind: 'count',
      list: true,
      default: [],
      doc: 'The ranks of the network that the job uses, in the order of its own ranks.',
      suggestions: ['[0, 4, 8, 12]'],
    },
  },
  examples: ['placed(leafSpine(4, 4, 4, bandwidth: 400 Gbps), [0, 4, 8, 12])'],
  check: ({ network, ranks }) => checkRanks(wholeShape(network).nRanks, ranks),
  fabric: ({ network, ranks }) => ({ vertices: placedVertices(wholeShape(network), ranks) }),
  shape: ({ network, ranks }) => shapeOf(wholeShape(network), ranks),
  cluster: ({ network, ranks }) => {
    const whole = network.descriptor.cluster?.(network.values);
    if (!whole || isWhole(wholeShape(network), ranks)) return whole;
    const { gpus, units } = whole;
    const nodes = ranks.length / gpus;
    const hasWholeNodes = ranks.every(
      (rank, i) => rank % gpus === i % gpus && (i % gpus === 0 || rank === ranks[i - 1] + 1),
    );
    // With spines, it matters which nodes the job has.
    return hasWholeNodes && Number.isInteger(nodes) && !units ? { ...whole, nodes } : undefined;
  },
  build: ({ network, ranks }) => {
    const { descriptor, values } = withAllSwitches(network);
    const whole = descriptor.build(values);
    const { shape, from, to, bandwidth, latency, interfaces, reducers } = whole;
    if (isWhole(shape, ranks)) return whole;
    const vertices = placedVertices(shape, ranks);
    const numberOf = new Int32Array(vertices.length);
    for (const [number, vertex] of vertices.entries()) numberOf[vertex] = number;
    const links = buildNetwork(shapeOf(shape, ranks), interfaces, (link) => {
      for (let i = 0; i < from.length; i++)
        link(numberOf[from[i]], numberOf[to[i]], bandwidth[i], latency[i], whole.linkClass?.[i]);
    });
    // In a placement of a placement, the idle ranks of both are idle.
    const inner = whole.placement;
    const placement = inner ? { whole: inner.whole, ranks: ranks.map((rank) => inner.ranks[rank]) } : { whole, ranks };
    const built = { ...links, placement };
    if (!shape.reduces) return built;
    const canReduce = (vertex: number) => (vertex < shape.nRanks ? 0 : (reducers?.[vertex - shape.nRanks] ?? 1));
    return { ...built, reducers: Uint8Array.from(vertices.subarray(ranks.length), canReduce) };
  },
});

function wholeShape(network: BoundKind<TopologyDescriptor>): NetworkShape {
  const { descriptor, values } = withAllSwitches(network);
  return descriptor.shape(values);
}

/** The vertices of a network in their order after a placement: these ranks, the switches, and the idle ranks. */
function placedVertices({ nRanks, nSwitches }: NetworkShape, ranks: readonly number[]): Int32Array {
  const taken = new Set(ranks);
  const switches = Array.from({ length: nSwitches }, (_, i) => nRanks + i);
  const idle = Array.from({ length: nRanks }, (_, rank) => rank).filter((rank) => !taken.has(rank));
  return Int32Array.from([...ranks, ...switches, ...idle]);
}

function shapeOf(whole: NetworkShape, ranks: readonly number[]): NetworkShape {
  if (checkSize(whole) || isWhole(whole, ranks)) return whole;
  const { nRanks, nSwitches, nLinks, reduces, oneWay, uneven, spread } = whole;
  return {
    nRanks: ranks.length,
    nSwitches: nSwitches + nRanks - ranks.length,
    nLinks,
    ...placedStructure(whole, ranks),
    ...(reduces && { reduces: 'some' }),
    ...(oneWay && { oneWay }),
    ...(uneven && { uneven }),
    ...(spread && { spread: 'inTurn' }),
  };
}

const isWhole = ({ nRanks }: NetworkShape, ranks: readonly number[]): boolean =>
  ranks.length === nRanks && ranks.every((rank, i) => rank === i);

function checkRanks(nRanks: number, ranks: readonly number[]): readonly Finding[] {
  const wrong = (message: string, hint?: string) => [{ code: 'value/range', message, hint, param: 'ranks' }];
  if (ranks.length === 0)
    return wrong('`placed` needs at least one rank, found none', 'such as `ranks: [0, 4, 8, 12]`');
  const beyond = ranks.find((rank) => rank >= nRanks);
  if (beyond !== undefined) return wrong(`the network has the ranks 0 to ${nRanks - 1}, found ${beyond} in \`ranks\``);
  const seen = new Set<number>();
  const twice = ranks.find((rank) => seen.size === seen.add(rank).size);
  return twice === undefined ? [] : wrong(`a job uses each rank once, found ${twice} twice in \`ranks\``);
}
