/** Builds a built-in update rule from its text, whose formulas can run on a device. */
import type { Body } from '../../../api/body.ts';
import type { BoundKind, Catalog } from '../../../api/descriptor.ts';
import type { Expr } from '../../../api/expr.ts';
import type { Method, OptimizerDescriptor } from '../../../api/method.ts';
import { descriptorOf } from '../../../bodies/kind-of-value.ts';
import { foldConstants } from '../../../bodies/methods/fold-constants.ts';
import { withMonitor } from '../../../bodies/watch/monitor.ts';
import { argumentFor } from '../../../bodies/written-heads.ts';
import { layersOf } from '../../../training/methods/gradient-method.ts';
import { RULE_BODIES } from './generated/rule-bodies.ts';

/** Rules are built once per worker, and within Muon once per layer. */
const folded = new Map<string, Body>();

function bodyOf({ descriptor, values }: BoundKind<OptimizerDescriptor>): Body {
  const options = Object.entries(values).filter(
    (entry): entry is [string, 0 | string | boolean] =>
      entry[1] === 0 || ['string', 'boolean'].includes(typeof entry[1]),
  );
  const key = JSON.stringify([descriptor.name, options]);
  const known = new Map<string, Expr>(options.map(([name, value]) => [name, { op: 'literal', value }]));
  const body = folded.get(key) ?? foldConstants(JSON.parse(RULE_BODIES[descriptor.name]), known, () => undefined);
  folded.set(key, body);
  return body;
}

/** The facts of the built-in kind still decide the simulated time, so the text gets no access to the clock. */
export function buildText(rule: BoundKind<OptimizerDescriptor>, catalog: Catalog): Method {
  const { descriptor, values } = rule;
  const body = bodyOf(rule);
  const text = descriptorOf({ category: 'optimizer', kind: descriptor.name, body }, catalog) as OptimizerDescriptor;
  const args = Object.fromEntries(Object.keys(body.params).map((name) => [name, values[argumentFor(name)]]));
  return {
    start({ problem: timed, facts, nWorkers, worker, gradients, collect, graph, stream }) {
      const problem = { ...timed, matmulClock: undefined };
      const layers = descriptor.layersOfText?.(values, layersOf(facts)) ?? facts.layers;
      const setting = { problem, facts: { ...facts, layers }, nWorkers, worker, gradients, collect, graph, stream };
      // The debugger does not step into built-in kinds.
      return withMonitor({}, () => text.build(args).start(setting));
    },
  };
}
