/** Checks the groups after `across`. */

import type { ListedGroups } from '../../api/collective.ts';
import type { Finding } from '../../api/issue.ts';
import type { NetworkShape } from '../../api/network.ts';

/** Groups times links. Each group is planned on a copy of the network. */
const MAX_COPIED_LINKS = 10_000_000;

export function unfitListedGroups(groups: ListedGroups, { nRanks, nLinks }: NetworkShape): Finding | undefined {
  const wrong = (message: string, hint?: string): Finding => ({ code: 'value/range', message, hint });
  if (groups.length === 0 || groups.some(({ length }) => length === 0))
    return wrong('`across` needs groups of at least one rank, found an empty list', 'such as `[[0, 1], [2, 3]]`');
  const ranks = groups.flat();
  const unknown = ranks.find((rank) => !Number.isInteger(rank) || rank < 0 || rank >= nRanks);
  if (unknown !== undefined) return wrong(`the network has the ranks 0 to ${nRanks - 1}, found ${unknown} in a group`);
  const seen = new Set<number>();
  const twice = ranks.find((rank) => seen.size === seen.add(rank).size);
  if (twice !== undefined)
    return wrong(`expected disjoint groups, found rank ${twice} twice`, 'run overlapping groups in a `beside` line');
  const most = Math.max(1, Math.floor(MAX_COPIED_LINKS / nLinks));
  if (groups.length <= most) return undefined;
  return wrong(
    `at most ${most} groups are simulated on a network of this size, found ${groups.length}`,
    'list only groups that share links',
  );
}
