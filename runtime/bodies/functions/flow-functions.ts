/** The maximum flow and the minimum cut of a network or a list of edges, with the names and results of NetworkX. */
import type { BoundKind, TopologyDescriptor } from '../../api/descriptor.ts';
import type { FunctionParam, Signature } from '../../api/function.ts';
import { type Interpreter, spend } from '../../base/compiler/interpreter.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import { asList } from '../../base/expr/list-functions.ts';
import { NOT_GIVEN } from '../../base/expr/not-given.ts';
import type { Graph } from './graph.ts';
import { OF } from './graph-functions.ts';
import { type Flow, type FlowNetwork, maximumFlow } from './maximum-flow.ts';

export interface FlowFunction extends Signature {
  /** A flow has the unit of the capacities. */
  readonly gives: 'value' | 'valueAndFlows' | 'valueAndPartition';
  result(flow: Flow): unknown;
}

export const CAPACITY: FunctionParam = {
  name: 'capacity',
  takes: 'list',
  optional: true,
  isNamedOnly: true,
  doc: 'A non-negative capacity for each item of `edges()`; the bandwidth by default.',
};

export const EDGES: FunctionParam = {
  name: 'edges',
  takes: 'list',
  optional: true,
  isNamedOnly: true,
  doc: 'A directed graph to use instead of a topology: `(source, target, capacity)` for each edge. A capacity can be infinite, `1 / 0`.',
};

const PARAMS: readonly FunctionParam[] = [
  { name: 'source', takes: 'count', doc: 'The vertex at which the flow starts.' },
  { name: 'target', takes: 'count', doc: 'The vertex at which the flow ends.' },
  CAPACITY,
  EDGES,
  OF,
];

export const FLOW_FUNCTIONS: readonly FlowFunction[] = [
  {
    name: 'maximumFlowValue',
    params: PARAMS,
    gives: 'value',
    doc: 'The value of a maximum flow from `source` to `target`. Parallel links add up, and `interfaces` is ignored.',
    result: ({ value }) => value,
  },
  {
    name: 'maximumFlow',
    params: PARAMS,
    gives: 'valueAndFlows',
    doc: 'A maximum flow as `(value, flows)`, with the flow on each edge in the order of the edges.',
    result: ({ value, flows }) => [value, flows()],
  },
  {
    name: 'minimumCutValue',
    params: PARAMS,
    gives: 'value',
    doc: 'The capacity of a minimum cut between `source` and `target`, which equals `maximumFlowValue`.',
    result: ({ value }) => value,
  },
  {
    name: 'minimumCut',
    params: PARAMS,
    gives: 'valueAndPartition',
    doc: 'A minimum cut as `(value, (sourceSide, targetSide))`, with the vertices of each side. The side of the target is as small as possible.',
    result: ({ value, partition }) => [value, partition()],
  },
];

type Topology = BoundKind<TopologyDescriptor>;

/** Limits the memory for a list of edges. */
const MAX_VERTICES = 2 ** 24;

export function bindFlowFunction(
  { result }: FlowFunction,
  graphOf: (topology: Topology | undefined) => Graph,
  interpreter: Interpreter,
): (source: number, target: number, capacity?: unknown, edges?: unknown, of?: Topology) => unknown {
  const isGiven = (arg: unknown): boolean => arg !== undefined && arg !== NOT_GIVEN;
  return (source, target, capacity, edges, of) => {
    const network = isGiven(edges)
      ? fromEdges(asList(edges, EDGES.name), [source, target])
      : fromGraph(graphOf(of), isGiven(capacity) ? asList(capacity, CAPACITY.name) : undefined);
    for (const vertex of [source, target]) checkVertex(vertex, network.nVertices);
    if (source === target) throw new EvaluationError(`\`source\` and \`target\` must differ, found ${source} twice`);
    const wrong = network.capacities.find((value) => typeof value !== 'number' || !(value >= 0));
    if (wrong !== undefined) throw new EvaluationError(`expected capacities of at least 0, found ${wrong}`);
    return result(maximumFlow(network, source, target, (work) => spend(interpreter, work)));
  };
}

function fromGraph({ network }: Graph, capacities: readonly unknown[] | undefined): FlowNetwork {
  const { shape, from, to, bandwidth, rated = bandwidth } = network;
  if (capacities && capacities.length !== from.length)
    throw new EvaluationError(`expected a capacity for each of the ${from.length} edges, found ${capacities.length}`);
  return { nVertices: shape.nRanks + shape.nSwitches, from, to, capacities: (capacities as number[]) ?? [...rated] };
}

function fromEdges(list: readonly unknown[], ends: readonly number[]): FlowNetwork {
  const from: number[] = [];
  const to: number[] = [];
  const capacities: number[] = [];
  let last = Math.max(...ends.map((vertex) => checkVertex(vertex, MAX_VERTICES)));
  for (const edge of list) {
    if (!Array.isArray(edge) || edge.length < 3)
      throw new EvaluationError('expected `(source, target, capacity)` for each item of `edges`');
    from.push(checkVertex(edge[0], MAX_VERTICES));
    to.push(checkVertex(edge[1], MAX_VERTICES));
    capacities.push(edge[2]);
    last = Math.max(last, edge[0], edge[1]);
  }
  return { nVertices: last + 1, from, to, capacities };
}

function checkVertex(vertex: number, nVertices: number): number {
  if (Number.isInteger(vertex) && vertex >= 0 && vertex < nVertices) return vertex;
  throw new EvaluationError(`expected a vertex in 0 .. ${nVertices - 1}, found ${vertex}`);
}
