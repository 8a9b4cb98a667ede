/** The forms for which a job plans. If its nodes have different rails, no single assignment of NICs is always the fastest. */
import type { Network } from '../../api/network.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { type FormRule, formsOf } from '../../collectives/build/planning-forms.ts';

const known = new WeakMap<Network, readonly Network[]>();

/** `formsOf` for each way to assign NICs to channels. */
export function formsOfJob(
  network: Network,
  rule: FormRule,
  { collective, messages }: Pick<AllReduceSpec, 'collective' | 'messages'>,
): readonly Network[] {
  if (messages || !network.shape.partialNodes) return formsOf(network, rule, collective);
  const assignments = known.get(network) ?? nicAssignments(network);
  known.set(network, assignments);
  return assignments.flatMap((one) => formsOf(one, rule, collective));
}

/** Channels can also avoid the switches between rails, and on equal nodes they can pair ranks by their positions. */
function nicAssignments(network: Network): readonly Network[] {
  const { partialNodes, ...byPosition } = network.shape;
  const { areRailsConnected, ...onRails } = partialNodes!;
  const hasEqualNodes = onRails.ranks.every(({ length }) => length === byPosition.groups?.size);
  return [
    network,
    ...(areRailsConnected ? [{ ...network, shape: { ...byPosition, partialNodes: onRails } }] : []),
    ...(hasEqualNodes ? [{ ...network, shape: byPosition }] : []),
  ];
}
