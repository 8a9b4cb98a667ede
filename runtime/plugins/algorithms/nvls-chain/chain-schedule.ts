/** The transfers of `nvlsChain`. Block b makes its hop h in step b + h, and so do the chunks that go along the rails beside it. */
import type { Network } from '../../../api/network.ts';
import type { Schedule, TransferSink } from '../../../api/schedule.ts';
import { nodeSwitches } from '../nvls-tree/node-switches.ts';

/** Blocks that are under way for the latencies of usual machines, and for each link between two nodes. Fewer leave links idle, more wait in queues. */
const [WINDOW, WINDOW_PER_LINK] = [12, 20];

/** See `chainSchedule`. */
interface Chain {
  readonly size: number;
  readonly nNodes: number;
  readonly nBlocks: number;
  readonly width: number;
  readonly perBlock: number;
  readonly window: number;
}

/** Per node. */
type Switches = readonly (readonly number[])[];

export function chainSchedule(network: Network, nBlocks: number): Schedule {
  const { nRanks, nSwitches, groups } = network.shape;
  // `| 0` lets V8 compute with integers.
  const size = groups!.size | 0;
  const nNodes = nRanks / size;
  const switches = nodeSwitches(network, size, 'nvlsChain');
  const ratio = ratioOfSpeeds(network, switches[0]);
  /** Chunks of a block: so many that a NIC sends one while a GPU sends the block to its switch. */
  const width = Math.min(size, Math.ceil(ratio));
  /** Chunks along the rails for each block: as many as the NICs have time for. In longer chains, blocks would wait for them too often. */
  const perBlock = nNodes > 2 ? 0 : Math.max(0, Math.min(1, width / ratio - width / size));
  const window = WINDOW + WINDOW_PER_LINK * (nNodes - 1);
  const chain: Chain = { size, nNodes, nBlocks: nBlocks | 0, width, perBlock, window };
  const nHops = 4 * (nNodes - 1) + 4;
  const nSteps = nBlocks + nHops - 1;
  return {
    nRanks,
    nSwitches,
    nChunks: nBlocks * width + Math.floor(nBlocks * perBlock),
    nSteps,
    stepsPerPhase: nSteps / 2,
    emit: (step, out) => {
      for (let hop = Math.min(step, nHops - 1); hop >= Math.max(0, step - nBlocks + 1); hop--) {
        emitBlock(chain, switches, step - hop, hop, out);
        emitAlongRails(chain, switches, step - hop, hop, out);
      }
    },
  };
}

/** Blocks take the switches of a node in turn. */
const hubOf = (hubs: readonly number[], nth: number): number => hubs[nth % hubs.length];

function emitBlock(
  { size, nNodes, width, window }: Chain,
  switches: Switches,
  block: number,
  hop: number,
  out: TransferSink,
): void {
  const last = nNodes - 1;
  /** The hop in which the switch of the last node multicasts the result. */
  const top = 3 * last + 1;
  const first = block * width;
  const firstOwner = (Math.floor(block / nNodes) * width) % size;
  for (let i = 0; i <= last; i++) {
    const rising = i < last ? hop - 3 * i : -1;
    const falling = hop - top - (last - i);
    const node = (block + i) % nNodes;
    const hub = hubOf(switches[node], block);
    const multicasts = falling === (i === last ? 0 : 2);
    const isAlongChain = i < last && ((rising >= 1 && rising <= 3) || falling === 0 || falling === 1);
    const nOwners = hop === 0 || multicasts ? size : isAlongChain ? width : 0;
    const nextNode = node === last ? 0 : node + 1;
    // Limits how far ranks run ahead, because results would wait behind their messages.
    const after = block < window ? -1 : first - window * width;
    for (let k = 0, place = firstOwner; k < nOwners; k++, place = place + 1 < size ? place + 1 : 0) {
      const owner = node * size + place;
      const nextOwner = nextNode * size + place;
      if (hop === 0) {
        // The chunk that a rank passes on goes to the switch later.
        const own = i > 0 && k < width ? k : width;
        if (own > 0) out.reduce(first, owner, hub, own, -1, after);
        if (own + 1 < width) out.reduce(first + own + 1, owner, hub, width - own - 1, -1, after);
      } else if (multicasts) out.copy(first, hub, owner, width);
      else if (rising === 1) out.copy(first + k, hub, owner);
      else if (rising === 2) out.reduce(first + k, owner, nextOwner);
      else if (rising === 3) out.reduce(first + k, nextOwner, hubOf(switches[nextNode], block));
      else if (falling === 0) out.copy(first + k, nextOwner, owner);
      else out.copy(first + k, owner, hub);
    }
  }
}

function emitAlongRails(
  { size, nBlocks, width, perBlock, window }: Chain,
  switches: Switches,
  block: number,
  hop: number,
  out: TransferSink,
): void {
  const nth = Math.floor(block * perBlock);
  if (Math.floor((block + 1) * perBlock) === nth) return;
  const chunk = nBlocks * width + nth;
  const summing = nth % 2;
  const hub = hubOf(switches[summing], nth);
  const after = block < window ? -1 : (block - window) * width;
  for (let place = 0; place < size; place++) {
    const near = summing * size + place;
    const far = (1 - summing) * size + place;
    if (hop === 0) out.reduce(chunk, far, near, 1, -1, after);
    else if (hop === 1) out.reduce(chunk, near, hub);
    else if (hop === 2) out.copy(chunk, hub, near);
    else if (hop === 3) out.copy(chunk, near, far);
  }
}

/** The bandwidth of rank 0 to the switches of its node, divided by that to all others. */
function ratioOfSpeeds({ to, bandwidth, outStart, outLinks }: Network, hubs: readonly number[]): number {
  let [inside, outside] = [0, 0];
  for (const link of outLinks.subarray(outStart[0], outStart[1])) {
    if (hubs.includes(to[link])) inside += bandwidth[link];
    else outside += bandwidth[link];
  }
  return inside / outside;
}
