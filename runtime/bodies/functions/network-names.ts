/** Names and functions for the ranks of a network, its grid and its nodes. Checker, editor and runs use these tables. */

import type { FunctionParam } from '../../api/function.ts';
import type { Network, NetworkShape } from '../../api/network.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import type { CallExpr } from '../../base/expr/walk.ts';
import { arranged, inverse } from '../../networks/arrange/arrange.ts';
import { sidesOfFile } from '../declared-grid.ts';
import { EDGES, FLOW_FUNCTIONS } from './flow-functions.ts';
import { GRAPH_FUNCTIONS, type NetworkFunction, OF } from './graph-functions.ts';

export interface NetworkName {
  readonly name: string;
  readonly doc: string;
  readonly type: 'number' | 'numbers' | 'boolean';
  /** `build` gives the network, unless that is too large. */
  of(shape: NetworkShape, build: () => Network | undefined): unknown;
}

export const NETWORK_NAMES: readonly NetworkName[] = [
  {
    name: 'n',
    type: 'number',
    doc: 'Number of ranks of the network; they are 0 .. n - 1.',
    of: (shape) => shape.nRanks,
  },
  {
    name: 'dims',
    type: 'numbers',
    doc: 'Side lengths of the grid of ranks, in row-major order (the last coordinate varies fastest); `[n]` if the network is not a grid.',
    of: (shape, build) => {
      const network = shape.grid && shape.asWritten === 'mixed' ? build() : undefined;
      return (network && sidesOfFile(network)) ?? shape.grid?.dims ?? [shape.nRanks];
    },
  },
  {
    name: 'wraps',
    type: 'boolean',
    doc: 'Whether opposite ends of the grid are connected, as on a torus.',
    of: (shape) => shape.grid?.wrap ?? false,
  },
];

const RANK: FunctionParam = { name: 'rank', takes: 'count', doc: 'A rank of the network, below `n`.' };

export const RANK_FUNCTIONS: readonly NetworkFunction[] = [
  {
    name: 'neighbors',
    params: [RANK, OF],
    gives: 'numbers',
    doc: 'The ranks that a rank has links to, in link order; parallel links are listed separately.',
    on: ({ network }) => {
      const { to, outStart, outLinks, shape } = network;
      const known: number[][] = [];
      return (rank: number) => {
        checkRank(rank, shape.nRanks);
        known[rank] ??= Array.from(outLinks.subarray(outStart[rank], outStart[rank + 1]), (link) => to[link]).filter(
          (vertex) => vertex < shape.nRanks,
        );
        return known[rank];
      };
    },
  },
  {
    name: 'switchesOf',
    params: [RANK, OF],
    gives: 'numbers',
    doc: 'The switches with in-network reduction that a rank has a link to, in link order. `reduce` and `copy` accept them in place of ranks.',
    on: ({ network: { to, outStart, outLinks, shape, reducers } }) => {
      const canReduce = (vertex: number): boolean =>
        vertex >= shape.nRanks && shape.reduces !== undefined && reducers?.[vertex - shape.nRanks] !== 0;
      return (rank: number) => {
        checkRank(rank, shape.nRanks);
        const found = Array.from(outLinks.subarray(outStart[rank], outStart[rank + 1]), (link) => to[link]);
        return [...new Set(found.filter(canReduce))];
      };
    },
  },
  {
    name: 'nodeOf',
    params: [RANK, OF],
    gives: 'numbers',
    doc: 'The ranks in the same node as a rank, in ascending order; only the rank itself if the network has no nodes.',
    on: ({ network }) => {
      const { rankAt, placeOf, shape } = placesOf(network);
      const size = shape.groups?.size ?? 1;
      return (rank: number) => {
        checkRank(rank, shape.nRanks);
        const partial = shape.partialNodes?.ranks.find((node) => node.includes(rank));
        if (partial) return [...partial];
        const first = Math.floor(placeOf(rank) / size) * size;
        return Array.from({ length: size }, (_, place) => rankAt(first + place)).sort((a, b) => a - b);
      };
    },
  },
  {
    name: 'coordinates',
    params: [RANK, OF],
    gives: 'numbers',
    doc: 'The grid coordinates of a rank, in row-major order (the last coordinate varies fastest); `[rank]` if the network is not a grid.',
    on: ({ network }) => {
      const { shape } = network;
      const { placeOf, dims } = gridOf(network);
      return (rank: number) => {
        checkRank(rank, shape.nRanks);
        const coordinates: number[] = [];
        for (let d = dims.length - 1, rest = placeOf(rank); d >= 0; d--) {
          coordinates.unshift(rest % dims[d]);
          rest = Math.floor(rest / dims[d]);
        }
        return coordinates;
      };
    },
  },
  {
    name: 'rankAt',
    params: [
      {
        name: 'coordinates',
        takes: 'numbers',
        doc: 'One integer for each dimension of the grid, in the order of `dims`.',
      },
      OF,
    ],
    gives: 'number',
    doc: 'The rank at the given grid coordinates; coordinates beyond a side wrap around.',
    on: ({ network }) => {
      const { rankAt, dims } = gridOf(network);
      return (coordinates: readonly number[]) => {
        if (coordinates.length !== dims.length) {
          throw new EvaluationError(
            `\`rankAt\` needs ${dims.length} coordinates on this network, found ${coordinates.length}`,
          );
        }
        const place = dims.reduce((rank, side, d) => rank * side + (((coordinates[d] % side) + side) % side), 0);
        return rankAt(place);
      };
    },
  },
];

export const NETWORK_FUNCTIONS: readonly NetworkFunction[] = [...RANK_FUNCTIONS, ...GRAPH_FUNCTIONS];

const NETWORK_CALLS = new Map([...NETWORK_FUNCTIONS, ...FLOW_FUNCTIONS].map(({ name, params }) => [name, params]));

export const isNetworkCall = ({ fn }: CallExpr): boolean => NETWORK_CALLS.has(fn);

/** Whether a call reads the network that an algorithm runs on, because it has neither `of` nor `edges`. */
export function readsOwnNetwork({ fn, args }: CallExpr): boolean {
  const params = NETWORK_CALLS.get(fn);
  return params !== undefined && !args.some((_, i) => params[i] === OF || params[i] === EDGES);
}

/** Ranks of the file by their place in the order of its nodes or its grid, and back. */
function placesOf(network: Network) {
  const { network: placed, vertices } = arranged(network);
  const numberOf = vertices && inverse(vertices);
  return {
    shape: placed.shape,
    rankAt: (place: number): number => vertices?.[place] ?? place,
    placeOf: (rank: number): number => numberOf?.[rank] ?? rank,
  };
}

/** The sides of the grid, and its ranks by their place in row-major order. Other networks are one line of ranks. */
function gridOf(network: Network) {
  const { grid, nRanks } = network.shape;
  const ofFile = grid ? sidesOfFile(network) : [nRanks];
  const same = (rank: number): number => rank;
  return ofFile ? { dims: ofFile, rankAt: same, placeOf: same } : { ...placesOf(network), dims: grid!.dims };
}

export const networkNames = (...network: Parameters<NetworkName['of']>): Readonly<Record<string, unknown>> =>
  Object.fromEntries(NETWORK_NAMES.map(({ name, of }) => [name, of(...network)]));

function checkRank(rank: number, nRanks: number): void {
  if (Number.isInteger(rank) && rank >= 0 && rank < nRanks) return;
  throw new EvaluationError(`expected a rank in 0 .. ${nRanks - 1}, found ${rank}`);
}
