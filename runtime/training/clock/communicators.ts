/**
 * Decides which collectives queue behind each other. Each group of workers has a communicator, and one more for each
 * fragment that it sends. As in NCCL, a communicator runs one collective at a time. Times are in ticks.
 */
import type { Participants } from '../../api/sending.ts';

export interface Communicator {
  /** The end of its collectives that did not block the workers. */
  busyUntil: number;
  /** By worker: see `Communicators.streamsOf`. */
  readonly streams: Map<number, number>;
}

export interface Communicators {
  /** Those on which a collective runs: several if its components belong to several earlier fragments. */
  of(members: readonly number[], components: Participants['components']): readonly Communicator[];
  /** The end of the earlier non-blocking collectives on these communicators. */
  busyUntil(members: readonly number[], components: Participants['components']): number;
  /** Ids that are booked like links, so that a call that is ready first can run before an earlier call. */
  streamsOf(communicators: readonly Communicator[], senders: readonly number[]): readonly number[];
}

interface Group {
  readonly size: number;
  readonly whole: Communicator;
  /** By component. */
  readonly fragments: Communicator[];
}

/** Random groups rarely recur, so the least recently used ones are forgotten. The limit counts their members. */
const maxMembersFor = (nWorkers: number): number => 4096 + 64 * nWorkers;

const newCommunicator = (): Communicator => ({ busyUntil: 0, streams: new Map() });

/** For `concurrentCollectives`: no collective shares a communicator with another one. */
export const WITHOUT_QUEUE: Communicators = { of: () => [], busyUntil: () => 0, streamsOf: () => [] };

/** Streams get the ids from `nLinkIds` on. */
export function createCommunicators(nWorkers: number, nLinkIds: number): Communicators {
  /** In the order of their last use. */
  const groups = new Map<string, Group>();
  const keys = new WeakMap<readonly number[], string>();
  const unusedStreams: number[] = [];
  let nextStream = nLinkIds;
  let nMembers = 0;
  let latest: { readonly members: readonly number[]; readonly group: Group } | undefined;

  function forgetOldest(): void {
    const [[key, { size, whole, fragments }]] = groups;
    groups.delete(key);
    nMembers -= size;
    for (const communicator of new Set([whole, ...Object.values(fragments)]))
      for (const stream of communicator.streams.values()) unusedStreams.push(stream);
  }

  function groupOf(members: readonly number[]): Group {
    // Reordering a map that lives long leaves garbage in the old generation of the heap.
    if (latest?.members === members) return latest.group;
    const key = keys.get(members) ?? members.join();
    keys.set(members, key);
    const group = groups.get(key) ?? { size: members.length, whole: newCommunicator(), fragments: [] };
    if (!groups.delete(key)) nMembers += group.size;
    groups.set(key, group);
    while (nMembers > maxMembersFor(nWorkers)) forgetOldest();
    latest = { members, group };
    return group;
  }

  const of: Communicators['of'] = (members, components) => {
    const { whole, fragments } = groupOf(members);
    if (!components) return [whole];
    const known = new Set<Communicator>();
    for (const component of components) if (fragments[component]) known.add(fragments[component]);
    const found = known.size > 0 ? [...known] : [newCommunicator()];
    for (const component of components) fragments[component] ??= found[0];
    return found;
  };

  return {
    of,
    busyUntil: (members, components) => (groups.size === 0 ? 0 : lastEndOf(of(members, components))),
    streamsOf: (communicators, senders) =>
      communicators.flatMap(({ streams }) =>
        senders.map((worker) => {
          const stream = streams.get(worker) ?? unusedStreams.pop() ?? nextStream++;
          streams.set(worker, stream);
          return stream;
        }),
      ),
  };
}

const lastEndOf = (communicators: readonly Communicator[]): number =>
  communicators.reduce((last, { busyUntil }) => Math.max(last, busyUntil), 0);
