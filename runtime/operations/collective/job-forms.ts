/** The forms for which a job plans. If its nodes have different rails, no single assignment of NICs is always the fastest. */

import type { Groups, Network } from '../../api/network.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { oneNodeForms } from '../../collectives/build/one-node-forms.ts';
import { type FormRule, formsOf } from '../../collectives/build/planning-forms.ts';
import type { Arranged } from '../../networks/arrange/arrange.ts';
import type { JobLinks } from '../../networks/jobs/job-links.ts';

const known = new WeakMap<Network, readonly Network[]>();

/**
 * `formsOf` for each way to assign NICs to channels. `vertices` and `links` lead to the placed network, `planned`. The `form` of a
 * candidate is an index in the result.
 */
export function formsOfJob(
  job: JobLinks,
  rule: FormRule,
  { collective, messages }: Pick<AllReduceSpec, 'collective' | 'messages'>,
  { planned, hasLibraryCosts }: { readonly planned: Network; readonly hasLibraryCosts: boolean | undefined },
): readonly Arranged[] {
  const parts = job.alternative && !messages ? [job, job.alternative] : [job];
  const forms = parts.flatMap(({ network, vertices, links }) =>
    (messages ? [network] : assignmentsOf(network))
      .flatMap((one) => formsOf(one, rule, collective))
      .map((form) => ({ network: form, vertices, links })),
  );
  return hasLibraryCosts ? [...forms, ...oneNodeForms(planned, forms)] : forms;
}

function assignmentsOf(network: Network): readonly Network[] {
  if (!network.shape.partialNodes) return [network];
  const found = known.get(network) ?? nicAssignments(network);
  known.set(network, found);
  return found;
}

/** Channels can also avoid the switches between rails, and on equal nodes they can pair ranks by their positions. */
function nicAssignments(network: Network): readonly Network[] {
  const { partialNodes, ...byPosition } = network.shape;
  const { areRailsConnected, ...onRails } = partialNodes!;
  const hasEqualNodes = onRails.ranks.every(({ length }) => length === byPosition.groups?.size);
  if (onRails.usesOwnNics) {
    // The spines connect the ranks at equal positions as a rail would.
    const size = onRails.ranks[0].length;
    const groups: Groups = { size, rails: true, ...(onRails.mesh && size > 2 && { mesh: true }) };
    return hasEqualNodes ? [network, { ...network, shape: { ...byPosition, groups } }] : [network];
  }
  return [
    network,
    ...(areRailsConnected ? [{ ...network, shape: { ...byPosition, partialNodes: onRails } }] : []),
    ...(hasEqualNodes ? [{ ...network, shape: byPosition }] : []),
  ];
}
