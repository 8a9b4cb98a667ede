/** Plants bottlenecks in random networks, and checks whether their explanation names only planted cables. */
import assert from 'node:assert/strict';
import type { Catalog, TopologyDescriptor } from '../../../../runtime/api/descriptor.ts';
import { isCableChange } from '../../../../runtime/api/explanation.ts';
import type { KindValue } from '../../../../runtime/api/expr.ts';
import type { Network } from '../../../../runtime/api/network.ts';
import type { AllReduceSpec } from '../../../../runtime/api/run.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { completeKind } from '../../../../runtime/bodies/complete-kind.ts';
import { createAllReduceRunner } from '../../../../runtime/operations/collective/run-all-reduce.ts';
import { explainPoint } from '../../../../runtime/operations/explain/explain-point.ts';
import { prepareNetwork } from '../../../../runtime/operations/prepare.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';

const TOPOLOGIES: readonly (readonly [string, object])[] = [
  ['torus', { dims: [4, 4] }],
  ['mesh', { dims: [4, 4] }],
  ['switched', { nodes: 16 }],
  ['leafSpine', { leaves: 4, ranks: 4, spines: 4 }],
  ['fatTree', { arity: 4 }],
  ['dragonfly', { ranksPerRouter: 2, routersPerGroup: 2, globalCables: 1 }],
  ['hypercube', { dimensions: 4 }],
];
const ALGORITHMS = ['ring', 'halvingDoubling', 'direct', 'multitree', 'doubleBinaryTree', 'binomialTree'];
export const PLANTS = ['slow cable', 'two slow cables', 'slow level', 'long latency'] as const;
export const SPEEDS = ['one speed', 'a speed per level', 'a speed per cable'] as const;

type Pick = <T>(items: readonly T[]) => T;

export interface PlantedCase {
  readonly plant: (typeof PLANTS)[number];
  readonly isRight: boolean;
  readonly nSimulations: number;
  readonly description: string;
}

const kindOf = (category: KindValue['category'], kind: string, args: object = {}): KindValue =>
  completeKind({ category, kind, label: kind, args } as KindValue, builtinCatalog);

const pairKey = (a: number, b: number): string => `${Math.min(a, b)} ${Math.max(a, b)}`;
const cableOf = ({ from, to }: Network, link: number): string => pairKey(from[link], to[link]);

/** A catalog in which every topology builds `network`. */
function catalogWith(network: Network): Catalog {
  const find = (category: 'topology', name: string): TopologyDescriptor | undefined => {
    const found = builtinCatalog.find(category, name);
    return found && category === 'topology' ? { ...found, build: () => network } : found;
  };
  return { ...builtinCatalog, find: find as Catalog['find'] };
}

/** In a network without switches, the levels are the cables inside and between groups of four ranks. */
function isUpperLevel({ from, to, shape }: Network, link: number): boolean {
  return shape.nSwitches > 0 ? Math.min(from[link], to[link]) >= shape.nRanks : from[link] >> 2 !== to[link] >> 2;
}

function withSpeeds(network: Network, speeds: (typeof SPEEDS)[number], pick: Pick): Network {
  if (speeds === 'one speed') return network;
  const isPerLevel = speeds === 'a speed per level';
  const scaled = (values: Float64Array): Float64Array => {
    const ofLevel = pick([1 / 8, 1 / 4, 1 / 2, 2, 4]);
    const ofCables = new Map([...values.keys()].map((link) => [cableOf(network, link), pick([0.5, 1, 2])]));
    return values.map((value, link) => {
      if (isPerLevel) return isUpperLevel(network, link) ? value * ofLevel : value;
      return value * ofCables.get(cableOf(network, link))!;
    });
  };
  return { ...network, bandwidth: scaled(network.bandwidth), latency: scaled(network.latency) };
}

/** The factor by which each planted cable gets worse. */
function plantedCables(network: Network, used: readonly number[], plant: PlantedCase['plant'], pick: Pick) {
  const factor = pick([2, 3, 5, 10]) * (plant === 'long latency' ? 30 : 1);
  const level = [...network.from.keys()].filter((link) => isUpperLevel(network, link));
  const links = plant === 'slow level' ? level : [pick(used)];
  const planted = new Map(links.map((link) => [cableOf(network, link), factor]));
  if (plant === 'two slow cables') planted.set(cableOf(network, pick(used)), factor / 1.04);
  return planted;
}

/** `undefined` unless undoing the plant saves 30 %. */
function tryCase(speeds: (typeof SPEEDS)[number], plant: PlantedCase['plant'], pick: Pick): PlantedCase | undefined {
  const [name, args] = pick(TOPOLOGIES);
  const spec: AllReduceSpec = {
    id: '',
    seed: 0,
    sentence: 'allreduce',
    size: pick([1e5, 4e6, 64e6]),
    topology: kindOf('topology', name, { bandwidth: 50e9, latency: 1e-6, ...args }),
    algorithm: kindOf('algorithm', pick(ALGORITHMS)),
    engine: kindOf('engine', 'flow'),
  };
  const runOn = (network: Network) => createAllReduceRunner(catalogWith(network), { isTimeOnly: true })(spec);
  const even = prepareNetwork(builtinCatalog, spec.topology);
  assert.ok(even.ok);
  const healthy = withSpeeds(even.value, speeds, pick);
  const before = runOn(healthy);
  if (!before.ok) return undefined;
  const busy = before.linkBusy!();
  const used = [...busy.keys()].filter((link) => busy[link] > 0);
  const planted = plantedCables(healthy, used, plant, pick);
  const kind = plant === 'long latency' ? 'latency' : 'bandwidth';
  const exponent = kind === 'latency' ? 1 : -1;
  const values = healthy[kind].map((value, link) => value * (planted.get(cableOf(healthy, link)) ?? 1) ** exponent);
  const network = { ...healthy, rated: healthy.bandwidth, [kind]: values };
  const after = runOn(network);
  assert.ok(after.ok);
  if (before.metrics.time! > 0.7 * after.metrics.time!) return undefined;

  const explained = explainPoint(catalogWith(network), spec);
  assert.ok(explained.ok);
  const { changes, cables, nSimulations } = explained.value.explanation;
  const sets = changes.filter(isCableChange).filter((change) => change.kind === kind);
  const isPlanted = (cable: number): boolean => planted.has(pairKey(...cables[cable].vertices));
  const tried = sets.map(
    (set) => `${set.selection} ${set.cables.filter(isPlanted).length}/${set.cables.length}: ${set.gain.toFixed(2)}`,
  );
  return {
    plant,
    isRight: sets.find(({ isCause }) => isCause)?.cables.every(isPlanted) ?? false,
    nSimulations,
    description: `${plant}, ${spec.algorithm.kind} on ${name}, ${spec.size} B; ${tried.join(', ')}`,
  };
}

/** The plants take turns. */
export function plantedCases(speeds: (typeof SPEEDS)[number], count: number, seed: number): readonly PlantedCase[] {
  const random = createStream(seed, 0, speeds);
  const pick: Pick = (items) => items[random.integer(items.length)];
  const found: PlantedCase[] = [];
  while (found.length < count) {
    const next = tryCase(speeds, PLANTS[found.length % PLANTS.length], pick);
    if (next) found.push(next);
  }
  return found;
}
