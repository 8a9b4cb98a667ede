/** Keeps the last result for each graph, so that the seeds of a point share one eigendecomposition. */
import type { Graph } from '../../../api/graph.ts';

/** The result may depend only on the graph and on the values, which are compared as JSON. */
export function cacheByGraph<V, T>(compute: (graph: Graph, values: V) => T): (graph: Graph, values: V) => T {
  const results = new WeakMap<Graph, { readonly key: string; readonly result: T }>();
  return (graph, values) => {
    const key = JSON.stringify(values);
    const known = results.get(graph);
    if (known?.key === key) return known.result;
    const result = compute(graph, values);
    results.set(graph, { key, result });
    return result;
  };
}
