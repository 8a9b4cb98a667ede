/** The tracing rules that read an element of a vector, and that build a vector from scalars. */
import { SCALAR } from '../../tensor.ts';
import type { Graph } from './graph.ts';
import type { TracedCall } from './trace-call.ts';
import { Tracer } from './tracer.ts';

const elementOf = (vector: Tracer, index: number): Tracer => new Tracer(SCALAR, vector, index);

export function traceElement({ graph }: TracedCall, vector: Tracer, i: number, j?: number): Tracer {
  const index = j === undefined ? i : i * vector.columns + j;
  return graph.record(graph.store(elementOf(vector, index), SCALAR), [vector], (cotangent) =>
    graph.accumulate(elementOf(vector.gradient as Tracer, index), cotangent),
  );
}

export function traceStack(graph: Graph, items: readonly unknown[]): Tracer {
  const scalars = items.map((item) => graph.tracerOf(item));
  const result = new Tracer({ rows: scalars.length, columns: 1 });
  for (const [i, scalar] of scalars.entries()) graph.assign(elementOf(result, i), scalar);
  return graph.record(result, scalars, (cotangent) => {
    for (const [i, { gradient }] of scalars.entries())
      if (gradient) graph.accumulate(gradient, elementOf(cotangent, i));
  });
}
