/** Gives an algorithm with `needsRealSwitches` the switches that a file lists, instead of the merged ones. */
import type { Catalog } from '../api/descriptor.ts';
import type { KindValue, Value } from '../api/expr.ts';
import { KEPT_APART } from '../api/network.ts';
import { isKindValue } from '../base/expr/evaluate.ts';
import { descriptorIn } from './kind-of-value.ts';

interface Line {
  readonly topology?: KindValue | null;
  readonly algorithm?: KindValue | null;
}

/** Trainings keep their preparation while their topology is the same object. */
const known = new WeakMap<KindValue, KindValue>();

/** The same line, on the network that its algorithm runs on. */
export function withRealSwitches<L extends Line>(line: L, catalog: Catalog): L {
  if (!line.topology) return line;
  const topology = known.get(line.topology) ?? keptApart(line.topology, catalog);
  known.set(line.topology, topology);
  return topology !== line.topology && needsRealSwitches(line.algorithm, catalog) ? { ...line, topology } : line;
}

function keptApart(topology: KindValue, catalog: Catalog): KindValue {
  const { args, body } = topology;
  if (body || KEPT_APART in args || !descriptorIn('topology', topology, catalog)?.canKeepApart) return topology;
  const name = Object.keys(args).find((one) => isKindValue(args[one] as Value));
  if (name === undefined) return { ...topology, args: { ...args, [KEPT_APART]: 'switches' } };
  const inner = keptApart(args[name] as KindValue, catalog);
  return inner === args[name] ? topology : { ...topology, args: { ...args, [name]: inner } };
}

/** Includes the algorithms in its arguments, and in the `run` statements of its body. */
function needsRealSwitches(algorithm: Line['algorithm'], catalog: Catalog): boolean {
  const parts = new Set<unknown>([algorithm]);
  for (const part of parts) {
    if (typeof part !== 'object' || part === null) continue;
    const { category, kind, body } = part as Partial<KindValue>;
    if (category === 'algorithm' && kind && !body && catalog.find(category, kind)?.needsRealSwitches) return true;
    for (const value of Object.values(part)) parts.add(value);
  }
  return false;
}
