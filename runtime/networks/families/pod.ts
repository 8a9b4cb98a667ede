/** Shape and links of nodes with a switch each, whose ranks are on rails: a switch, or leaves and spines, for each place in a node. */
import type { Params } from '../../api/descriptor.ts';
import type { Finding } from '../../api/issue.ts';
import type { FallbackLink, FallbackPaths, Network, NetworkShape } from '../../api/network.ts';
import { type UnusedArguments, unusedIf } from '../../api/usage.ts';
import { addCable } from '../build/cable.ts';
import { buildNetwork } from '../build/network-builder.ts';
import { reductionShape } from '../build/switch-params.ts';

export function buildPod(values: PodValues): Network {
  const { nodes, gpus, bandwidth, latency, networkBandwidth, networkLatency, interfaces, isMesh } = values;
  const shape = podShape(values);
  const { nUnits, perUnit, nSpines, hasNodes, hasRails } = partsOfPod(values);
  const firstLeaf = shape.nRanks + (hasNodes && !isMesh ? nodes : 0);
  const leafAt = (unit: number, rail: number) => firstLeaf + unit * gpus + rail;
  const spineAt = (rail: number, spine: number) => firstLeaf + nUnits * gpus + rail * nSpines + spine;
  return buildNetwork(shape, interfaces, (link) => {
    for (let node = 0; node < nodes; node++) {
      for (let a = node * gpus; isMesh && a < (node + 1) * gpus; a++)
        for (let b = a + 1; b < (node + 1) * gpus; b++) addCable(link, a, b, bandwidth, latency, 'node');
      for (let gpu = 0; gpu < gpus; gpu++) {
        const rank = node * gpus + gpu;
        if (hasNodes && !isMesh) addCable(link, rank, shape.nRanks + node, bandwidth, latency, 'node');
        const leaf = leafAt(Math.floor(node / perUnit), gpu);
        if (hasRails) addCable(link, rank, leaf, networkBandwidth, networkLatency, 'host');
      }
    }
    for (let unit = 0; unit < nUnits; unit++) {
      for (let rail = 0; rail < gpus; rail++) {
        for (let spine = 0; spine < nSpines; spine++) {
          addCable(link, leafAt(unit, rail), spineAt(rail, spine), networkBandwidth, networkLatency, 'fabric');
        }
      }
    }
  });
}

/**
 * One switch without latency above the top switches of all rails. It carries whatever these can receive, so only the
 * uplinks of leaves limit messages between rails. `undefined` with fewer than two rails.
 */
export function spinesBetweenRails(values: PodValues): FallbackPaths | undefined {
  const { nUnits, nSpines, hasNodes, hasRails } = partsOfPod(values);
  if (!hasNodes || !hasRails) return undefined;
  const { nRanks, nSwitches } = podShape(values);
  const spines = nRanks + nSwitches;
  const nPorts = nUnits > 1 ? nUnits : values.nodes;
  const cable = { bandwidth: nPorts * values.networkBandwidth, latency: 0 };
  const links: FallbackLink[] = [];
  for (let top = spines - values.gpus * Math.max(1, nSpines); top < spines; top++) {
    links.push({ ...cable, from: top, to: spines }, { ...cable, from: spines, to: top });
  }
  return { kind: 'spines', nSwitches: 1, links };
}

/** What the form of a pod depends on. */
export interface PodSizes {
  readonly nodes: number;
  readonly gpus: number;
  readonly nodesPerUnit: number;
  readonly oversubscription: number;
  readonly inNetworkReduction: boolean;
  /** `true` if nodes have a cable between every two GPUs instead of a switch. */
  readonly isMesh?: boolean;
}

export interface PodValues extends PodSizes {
  /** B/s. */
  readonly bandwidth: number;
  readonly networkBandwidth: number;
  /** s. */
  readonly latency: number;
  readonly networkLatency: number;
  readonly interfaces: number;
}

export function partsOfPod({ nodes, gpus, nodesPerUnit, oversubscription }: PodSizes) {
  const perUnit = nodesPerUnit === 0 ? nodes : nodesPerUnit;
  const nUnits = Math.ceil(nodes / perUnit);
  /** Per rail. */
  const nSpines = nUnits > 1 ? Math.floor(perUnit / oversubscription) : 0;
  return { perUnit, nUnits, nSpines, hasNodes: gpus > 1, hasRails: nodes > 1 };
}

export function podShape(form: PodSizes): NetworkShape {
  const { nodes, gpus } = form;
  const { nUnits, nSpines, hasNodes, hasRails } = partsOfPod(form);
  const nRanks = nodes * gpus;
  const nLeaves = hasRails ? gpus * nUnits : 0;
  if (form.isMesh) {
    return {
      nRanks,
      nSwitches: nLeaves + gpus * nSpines,
      nLinks: nRanks * (gpus - 1) + (hasRails ? 2 * nRanks : 0) + 2 * nLeaves * nSpines,
      ...(hasRails ? { groups: { size: gpus, rails: true, ...(gpus > 2 && { mesh: true }) } } : { complete: true }),
      diameter: (hasRails ? (nUnits > 1 ? 4 : 2) : 0) + (hasNodes ? 1 : 0),
      ...(nUnits > 1 && { spread: 'sourceNode' }),
    };
  }
  return {
    nRanks,
    nSwitches: (hasNodes ? nodes : 0) + nLeaves + gpus * nSpines,
    nLinks: (hasNodes ? 2 * nRanks : 0) + (hasRails ? 2 * nRanks : 0) + 2 * nLeaves * nSpines,
    groups: hasRails ? { size: gpus, rails: true } : { size: gpus },
    diameter: (hasRails ? (nUnits > 1 ? 4 : 2) : 0) + (hasNodes ? 2 : 0),
    ...(nUnits > 1 && { spread: 'sourceNode' }),
    ...reductionShape(form.inNetworkReduction && (hasNodes || hasRails)),
  };
}

export const UNIT_PARAMS = {
  nodesPerUnit: {
    kind: 'count',
    default: 0,
    doc: 'Number of nodes in a scalable unit, which share one leaf switch per rail. 0 puts all nodes into one unit, where each rail is a single switch.',
    suggestions: ['0', '4', '32'],
  },
  oversubscription: {
    kind: 'count',
    default: 1,
    min: 1,
    doc: 'Ratio of downlinks to uplinks at the leaf switches if there are several units: a divisor of `nodesPerUnit`.',
    suggestions: ['1', '2'],
  },
} as const satisfies Params;

/** `kind` is the name of the topology. */
export function checkUnits(kind: string, form: PodSizes): readonly Finding[] {
  const { nodes, nodesPerUnit, oversubscription } = form;
  const found = (param: string, message: string, hint: string): readonly Finding[] => [
    { code: 'value/range', message: `\`${kind}\` ${message}`, hint, param },
  ];
  if (nodesPerUnit > 0 && nodes % nodesPerUnit !== 0) {
    const message = `needs units with the same number of nodes, found ${nodes} nodes in units of ${nodesPerUnit}`;
    return found('nodesPerUnit', message, 'use a divisor of the number of nodes, or 0 for a single unit');
  }
  const { perUnit, nUnits } = partsOfPod(form);
  if (nUnits === 1 && oversubscription > 1) {
    const message = 'has only one unit, so there are no links between units to oversubscribe';
    return found('oversubscription', message, 'set `nodesPerUnit` to fewer nodes, or remove `oversubscription`');
  }
  if (perUnit % oversubscription !== 0) {
    const message = `needs an \`oversubscription\` that divides the ${perUnit} nodes of a unit, found ${oversubscription}`;
    return found('oversubscription', message, 'use a divisor; the quotient is the number of spine switches per rail');
  }
  return [];
}

/** For `unused` of a descriptor: the parameters of the network between nodes, if there is only one node. */
export const unusedBetweenNodes = (nodes: number): readonly UnusedArguments[] =>
  unusedIf(
    nodes === 1,
    ['networkBandwidth', 'networkLatency', 'nodesPerUnit', 'oversubscription'],
    'a single node has no network between nodes',
    'use at least 2 `nodes`',
  );

/** The name of a switch; `undefined` for a rank. */
export function nameInPod(form: PodSizes, vertex: number): string | undefined {
  const { nodes, gpus, isMesh } = form;
  const { nUnits, nSpines, hasNodes } = partsOfPod(form);
  const nth = vertex - nodes * gpus;
  const leaf = nth - (hasNodes && !isMesh ? nodes : 0);
  const spine = leaf - nUnits * gpus;
  if (leaf < 0) return nth < 0 ? undefined : `switch of node ${nth}`;
  if (spine === gpus * nSpines) return 'spines between rails';
  if (nUnits === 1) return `rail ${leaf}`;
  if (spine < 0) return `leaf ${Math.floor(leaf / gpus)} of rail ${leaf % gpus}`;
  return `spine ${spine % nSpines} of rail ${Math.floor(spine / nSpines)}`;
}
