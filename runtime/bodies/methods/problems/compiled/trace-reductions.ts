/** The tracing rules of reductions, over all elements or along an axis. */
import { SCALAR, type Shape } from '../../tensor.ts';
import type { Graph, Term } from './graph.ts';
import type { TracedCall } from './trace-call.ts';
import { Tracer } from './tracer.ts';

/** `shape` is the shape of the result: a scalar, a row or a column. */
export type ReductionRule = (graph: Graph, input: Tracer, shape: Shape) => Tracer;

/** `derivative` is the derivative of the result with respect to each element of the input. */
const record = (graph: Graph, result: Tracer, input: Tracer, derivative: Term | number): Tracer =>
  graph.record(result, [input], (cotangent) =>
    graph.accumulate(input.gradient as Tracer, graph.op('chainRule', cotangent, derivative)),
  );

export const traceSum: ReductionRule = (graph, input, shape) =>
  record(graph, graph.accumulate(new Tracer(shape), input, input), input, 1);

export const traceMean: ReductionRule = (graph, input, shape) => {
  const sum = graph.accumulate(new Tracer(shape), input, input);
  const count = input.size / sum.size;
  return record(graph, graph.store(graph.op('/', sum, count), shape), input, 1 / count);
};

export const traceNorm: ReductionRule = (graph, input, shape) => {
  const squares = graph.accumulate(new Tracer(shape), graph.op('square', input), input);
  const norm = graph.store(graph.op('sqrt', squares), shape);
  return record(graph, norm, input, graph.op('if', norm, graph.op('/', input, norm), 0));
};

export const traceExtreme =
  (name: 'max' | 'min'): ReductionRule =>
  (graph, input, shape) => {
    const result = graph.store(graph.tracerOf(name === 'max' ? -Infinity : Infinity), shape);
    graph.assign(result, graph.op(name, result, input), input);
    const isSelected = graph.op('==', input, result);
    const nSelected = graph.accumulate(new Tracer(shape), isSelected, input);
    return record(graph, result, input, graph.op('/', isSelected, nSelected));
  };

/** The operands have equal sizes, but their shapes can differ. */
export function traceDot({ graph }: TracedCall, a: Tracer, b: Tracer): Tracer {
  const result = graph.accumulate(new Tracer(SCALAR), graph.op('*', a, new Tracer(a, b)), a);
  return graph.record(result, [a, b], (cotangent) => {
    if (a.gradient) graph.accumulate(a.gradient, graph.op('chainRule', cotangent, new Tracer(a, b)));
    if (b.gradient) graph.accumulate(b.gradient, graph.op('chainRule', cotangent, new Tracer(b, a)));
  });
}
