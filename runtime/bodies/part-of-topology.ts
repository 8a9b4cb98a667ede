/** Builds the topology that a `use` statement inserts: the network of a kind, and the names in its body. */
import type { BoundKind, TopologyDescriptor } from '../api/descriptor.ts';
import { isErrorFinding } from '../api/issue.ts';
import { MAX_LINKS, MAX_RANKS } from '../api/limits.ts';
import type { Network } from '../api/network.ts';
import { BodyError } from '../base/compiler/interpreter.ts';
import { withServersApart } from '../networks/routing/fabric-of.ts';
import type { Placeable } from './layout.ts';
import { tooLarge } from './link-list.ts';
import type { BodyTopology } from './run-topology.ts';

export interface Part {
  readonly network: Network;
  /** Empty for a kind of the catalog, whose ranks only have numbers. */
  readonly names: ReadonlyMap<string, Placeable>;
}

/** @throws BodyError for the statement `at` if the kind cannot be built with these values. */
export function partOf(kind: BoundKind<TopologyDescriptor>, at: number): Part {
  // Users number the switches of a body, so it has each NVSwitch of a table.
  const { descriptor, values, label } = withServersApart(kind);
  const isBody = (one: TopologyDescriptor): one is BodyTopology => 'layout' in one;
  if (isBody(descriptor)) {
    try {
      const { names } = descriptor.layout(values);
      return { names, network: descriptor.build(values) };
    } catch (error) {
      if (!(error instanceof BodyError)) throw error;
      throw new BodyError(error.code, at, `\`${label}\` cannot be built: ${error.message}`, error.hint);
    }
  }
  const problem = descriptor.check?.(values).find(isErrorFinding);
  if (problem) throw new BodyError(problem.code, at, problem.message, problem.hint);
  const { nRanks, nLinks } = descriptor.shape(values);
  if (!(nRanks <= MAX_RANKS && nLinks <= MAX_LINKS)) throw tooLarge(at, `${MAX_RANKS.toLocaleString('en')} ranks`);
  return { network: descriptor.build(values), names: new Map() };
}
