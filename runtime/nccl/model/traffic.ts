/**
 * What the algorithms of NCCL send on equal nodes, in closed form: the longest chain of messages, and the load of the
 * links. All nodes are alike, and so are all rails, so this takes the same time for any number of GPUs.
 */

import { HOPS_OF_SUMS } from './costs.ts';
import { type NcclMachine, nRanksOf } from './machine.ts';

/** In multiples of the message. */
export interface Load {
  /** What a GPU would send inside its node, if all its links were as busy as the busiest one. */
  readonly inside: number;
  /** What the busiest NIC sends. */
  readonly nic: number;
}

export interface Traffic {
  /** Messages of the longest chain: inside nodes, and between them. */
  readonly nInside: number;
  readonly nBetween: number;
  readonly most: Load;
  /** The same for the mean of all links. */
  readonly mean: Load;
}

/** The share of the message on the busiest links if channels pass through all GPUs of each node. */
function loadOfChannels({ gpus, nodes, fabric }: NcclMachine, channels: number | undefined): Load {
  if (nodes === 1) {
    const isMesh = fabric === 'cables' && channels !== undefined;
    return { inside: isMesh ? Math.max(1, (gpus - 1) / channels) : 1, nic: 0 };
  }
  const n = channels ?? gpus;
  const nic = Math.ceil(n / gpus) / n;
  // A GPU does not send inside its node what leaves on its NIC.
  return { inside: gpus === 1 ? 0 : fabric === 'cables' ? (gpus - 1) * nic : 1 - Math.floor(n / gpus) / n, nic };
}

const times = (factor: number, { inside, nic }: Load): Load => ({ inside: factor * inside, nic: factor * nic });

/** Whether no rings use every cable of such full meshes equally. Those of the search load the busiest one more. */
export const lacksRings = ({ gpus, nodes }: Pick<NcclMachine, 'gpus' | 'nodes'>): boolean =>
  nodes > 1 && gpus > 1 && (gpus % 2 === 1 || (gpus % 4 === 2 && nodes % 2 === 1));
const OF_SEARCHED_RINGS = 1.27;

/** `rounds`: 2 for an all-reduce. `passes`: the share of the message that each rank passes on. */
export function ringTraffic(machine: NcclMachine, rounds: 1 | 2, passes: number, channels?: number): Traffic {
  const { gpus, nodes } = machine;
  const nRanks = nRanksOf(machine);
  // In each round, a chunk takes all hops of the ring but one.
  const nBetween = nodes > 1 ? rounds * nodes - Math.max(0, rounds - (gpus - 1)) : 0;
  const { inside, nic } = times(passes, loadOfChannels(machine, channels));
  const isUneven = machine.fabric === 'cables' && lacksRings(machine);
  return {
    nInside: rounds * (nRanks - 1) - nBetween,
    nBetween,
    most: { inside: isUneven ? OF_SEARCHED_RINGS * inside : inside, nic },
    mean: times((rounds * (nRanks - 1)) / nRanks, loadOfChannels(machine, undefined)),
  };
}

const depthOf = (nodes: number): number => Math.ceil(Math.log2(nodes));

/** Of two binary trees with half of the message each, a node has up to three edges in one and one in the other. */
const edgesOf = (nodes: number): number => Math.min(nodes, 4) / 2;

/** A chain in each node, and two binary trees between the nodes, for each channel. */
export function treeTraffic(machine: NcclMachine, channels?: number): Traffic {
  const { gpus, nodes } = machine;
  // The chains of a single node lie like those of several.
  const { inside, nic } = loadOfChannels({ ...machine, nodes: 2 }, channels);
  return {
    nInside: 2 * (gpus - 1),
    nBetween: 2 * depthOf(nodes),
    most: { inside: gpus === 2 ? 1 : 2 * inside, nic: nodes > 1 ? edgesOf(nodes) * nic : 0 },
    mean: { inside: (2 * (gpus - 1)) / gpus, nic: (2 * (nodes - 1)) / nodes / gpus },
  };
}

/** Each GPU sends all to its switch, and its part of the sums once more. Trees on every rail join the nodes. */
export function sumTraffic({ gpus, nodes }: NcclMachine): Traffic {
  const inside = 1 + 1 / gpus;
  return {
    nInside: HOPS_OF_SUMS,
    nBetween: 2 * depthOf(nodes),
    most: { inside, nic: nodes > 1 ? edgesOf(nodes) / gpus : 0 },
    mean: { inside: inside - 1 / (2 * gpus), nic: (2 * (nodes - 1)) / nodes / gpus },
  };
}

/**
 * A message for another node first goes to the GPU on the rail of its destination. `imbalance`: what the busiest rank
 * receives, divided by the mean.
 */
export function exchangeTraffic(machine: NcclMachine, imbalance: number): Traffic {
  const { gpus, nodes } = machine;
  const nRanks = nRanksOf(machine);
  const others = (nRanks - imbalance) / (nRanks - 1);
  const mean = { inside: (gpus - 1) / gpus, nic: (nodes - 1) / nodes };
  const ofRail = (imbalance + (nodes - 1) * others) / nodes;
  return { ...oneMessage(machine), most: { inside: mean.inside * ofRail, nic: mean.nic * imbalance }, mean };
}

/** Each rank sends to the next one, which only one GPU of a node has in another node. */
export function sendTraffic(machine: NcclMachine): Traffic {
  const { gpus, nodes, fabric } = machine;
  const [inside, nic] = [Number(gpus > 1), Number(nodes > 1)];
  return {
    ...oneMessage(machine),
    most: { inside: fabric === 'cables' ? gpus - 1 : inside, nic },
    mean: { inside, nic: nic / gpus },
  };
}

const oneMessage = ({ nodes }: NcclMachine) => ({ nInside: Number(nodes === 1), nBetween: Number(nodes > 1) });
