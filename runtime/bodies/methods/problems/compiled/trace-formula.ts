/** Adds an elementwise formula and its derivatives to a graph. */
import type { Formula } from '../../loops/formula.ts';
import { commonShape } from '../../tensor.ts';
import { CONSTANTS, derivativeOf } from '../derivatives.ts';
import type { Graph, Term } from './graph.ts';
import { Tracer } from './tracer.ts';

export function traceFormula(
  graph: Graph,
  formula: Formula,
  vectors: readonly unknown[],
  numbers: readonly unknown[],
): Tracer {
  const operands = vectors.map((value) => graph.tracerOf(value));
  const scalars = [...numbers, ...CONSTANTS].map((value) => graph.tracerOf(value));
  // Derivatives contain parts of the formula, and so reuse the stored results of functions such as `exp`.
  const terms = new Map<Formula, Term>();
  function termOf(part: Formula): Term {
    if ('vector' in part) return operands[part.vector];
    if ('number' in part) return scalars[part.number];
    const term = terms.get(part) ?? graph.apply(part.operation, part.args.map(termOf));
    terms.set(part, term);
    return term;
  }
  const value = termOf(formula);
  const isStored = 'operation' in formula && value instanceof Tracer;
  const result = isStored ? value : graph.store(value, commonShape(operands));
  return graph.record(result, operands, (cotangent) => {
    for (const [k, { gradient }] of operands.entries()) {
      const derivative = gradient && derivativeOf(formula, k, numbers.length);
      if (derivative) graph.accumulate(gradient, graph.op('chainRule', cotangent, termOf(derivative)), result);
    }
  });
}
