/** Dinic's algorithm for the maximum flow in a directed multigraph. It is exact for integer capacities. */
import { EvaluationError } from '../../base/expr/evaluate.ts';

export interface FlowNetwork {
  readonly nVertices: number;
  readonly from: ArrayLike<number>;
  readonly to: ArrayLike<number>;
  readonly capacities: readonly number[];
}

export interface Flow {
  readonly value: number;
  /** By edge. */
  flows(): number[];
  /** The vertices that cannot reach the target in the residual graph, and the vertices that can. */
  partition(): [number[], number[]];
}

/** Arc `2 e` is edge `e`, and arc `2 e + 1` is its reverse. The arcs of a vertex form a linked list that ends with -1. */
interface ResidualGraph {
  readonly firstArc: Int32Array;
  readonly nextArc: Int32Array;
  readonly head: Int32Array;
  readonly residual: Float64Array;
}

/** Arcs that are visited in the time of one statement. */
const ARCS_PER_STATEMENT = 4;

/** `spend` gets the work of each phase in statements, and can throw to end the search. */
export function maximumFlow(network: FlowNetwork, source: number, target: number, spend: (work: number) => void): Flow {
  const graph = createResidualGraph(network);
  const work = Math.ceil((network.nVertices + graph.head.length) / ARCS_PER_STATEMENT);
  let value = 0;
  let levels = distancesTo(target, graph);
  spend(2 * work);
  while (levels[source] >= 0) {
    spend(work);
    value += pushBlockingFlow(graph, levels, source, target);
    levels = distancesTo(target, graph);
  }
  const side = (reachesTarget: boolean): number[] => [...levels.keys()].filter((v) => levels[v] >= 0 === reachesTarget);
  return {
    value,
    flows: () => network.capacities.map((_, edge) => graph.residual[2 * edge + 1]),
    partition: () => [side(false), side(true)],
  };
}

function createResidualGraph({ nVertices, from, to, capacities }: FlowNetwork): ResidualGraph {
  const nArcs = 2 * capacities.length;
  const firstArc = new Int32Array(nVertices).fill(-1);
  const nextArc = new Int32Array(nArcs);
  const head = new Int32Array(nArcs);
  const residual = new Float64Array(nArcs);
  for (let arc = nArcs - 1; arc >= 0; arc--) {
    const edge = arc >> 1;
    const isReverse = arc % 2 === 1;
    const tail = isReverse ? to[edge] : from[edge];
    head[arc] = isReverse ? from[edge] : to[edge];
    residual[arc] = isReverse ? 0 : capacities[edge];
    nextArc[arc] = firstArc[tail];
    firstArc[tail] = arc;
  }
  return { firstArc, nextArc, head, residual };
}

/** In arcs with residual capacity; -1 if there is no path. */
function distancesTo(target: number, { firstArc, nextArc, head, residual }: ResidualGraph): Int32Array {
  const levels = new Int32Array(firstArc.length).fill(-1);
  levels[target] = 0;
  const queue = [target];
  for (const vertex of queue) {
    for (let arc = firstArc[vertex]; arc >= 0; arc = nextArc[arc]) {
      if (levels[head[arc]] >= 0 || residual[arc ^ 1] === 0) continue;
      levels[head[arc]] = levels[vertex] + 1;
      queue.push(head[arc]);
    }
  }
  return levels;
}

/** Saturates all shortest paths, and returns the added flow. */
function pushBlockingFlow(graph: ResidualGraph, levels: Int32Array, source: number, target: number): number {
  const { nextArc, head, residual } = graph;
  const currentArc = graph.firstArc.slice();
  const path: number[] = [];
  let total = 0;
  while (currentArc[source] >= 0) {
    const vertex = path.length > 0 ? head[path[path.length - 1]] : source;
    const arc = currentArc[vertex];
    if (vertex === target) {
      total += augment(path, residual);
      path.length = 0;
    } else if (arc < 0) {
      // No path leads on from this vertex.
      levels[vertex] = -1;
      path.pop();
    } else if (residual[arc] > 0 && levels[head[arc]] === levels[vertex] - 1) path.push(arc);
    else currentArc[vertex] = nextArc[arc];
  }
  return total;
}

function augment(path: readonly number[], residual: Float64Array): number {
  const amount = path.reduce((least, arc) => Math.min(least, residual[arc]), Number.POSITIVE_INFINITY);
  if (!Number.isFinite(amount))
    throw new EvaluationError('the flow is unbounded, because a path has infinite capacity');
  for (const arc of path) {
    residual[arc] -= amount;
    residual[arc ^ 1] += amount;
  }
  return amount;
}
