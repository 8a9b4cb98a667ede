/** Hands the events of a run to the audit of `idleness.ts`. Times come from the ledger, without repeated work. */
import type { Route, Transfer } from '../../../../runtime/api/traffic.ts';
import type { NetworkHistory } from '../../../../runtime/operations/train/network-history.ts';
import type { TracedReduction } from '../../../../runtime/training/clock/ledger.ts';
import type { Piece } from '../../../../runtime/training/clock/links/occupancy.ts';
import { secondsOf } from '../../../../runtime/training/clock/ticks.ts';
import { type AuditedTransfer, type Reason, type Start, startsWithoutReason, waitsOnFreeLinks } from './idleness.ts';
import { arrivalIn, type RunEvent } from './run-events.ts';

/** The notes of a result that name a rule under which messages wait on free links. */
const RULES_OF_LINKS = /their times are upper bounds/;

export interface AuditedRules {
  readonly notes: readonly string[];
  /** Whether the collectives of a communicator run one at a time. */
  readonly hasQueue: boolean;
}

/** Returns a sentence for each violation. */
export function needlessWaits(
  events: readonly RunEvent[],
  nWorkers: number,
  history: NetworkHistory,
  { notes, hasQueue }: AuditedRules,
): readonly string[] {
  const everyone = [...Array(nWorkers).keys()];
  const replies = events.flatMap((event) => (event.kind === 'message' && event.role === 'reply' ? event.flight : []));
  const servers = [...new Set(replies.map(({ path }) => path.from))];
  return [
    ...startsWithoutReason(
      events.flatMap((event) => startsOf(event, servers)),
      events.flatMap((event) => reasonsOf(event, everyone)),
    ),
    ...(notes.some((note) => RULES_OF_LINKS.test(note))
      ? []
      : waitsOnFreeLinks(transfersOf(events, history, hasQueue))),
  ];
}

function startsOf(event: RunEvent, servers: readonly number[]): readonly Start[] {
  if (event.kind === 'computation') {
    return [{ name: `worker ${event.worker} in step ${event.step}`, workers: [event.worker], at: secondsOf(event.at) }];
  }
  if (event.kind === 'reduction') {
    return [{ name: arrivalIn(event).name, workers: event.reduction.senders, at: secondsOf(event.reduction.ready) }];
  }
  if (event.kind !== 'message' || event.flight.start === Infinity) return [];
  const { path, start } = event.flight;
  // The receiver asks for a download, and the last upload to any server closes a round.
  const workers = [
    path.from,
    ...(event.role === 'download' ? [path.to] : []),
    ...(event.role === 'reply' ? servers : []),
  ];
  return [{ name: arrivalIn(event).name, workers, at: secondsOf(start) }];
}

function reasonsOf(event: RunEvent, everyone: readonly number[]): readonly Reason[] {
  const at = (time: number, workers: readonly number[]) => workers.map((worker) => ({ worker, at: time }));
  switch (event.kind) {
    case 'computation':
      // The update of the common model precedes the next step of every worker.
      return at(secondsOf(event.end), event.name === 'update' ? everyone : [event.worker]);
    case 'release':
      return at(secondsOf(event.at), event.workers);
    case 'stop':
      return at(secondsOf(event.at), [event.worker]);
    case 'reduction':
      return at(arrivalIn(event).arrived, event.reduction.members);
    default: {
      const { from, to } = event.flight.path;
      // A worker may have waited for a download that a deadline has cancelled later.
      return at(secondsOf(event.expectedAt), event.role === 'upload' ? [from, to] : [to]);
    }
  }
}

function haveSameCommunicator(a: TracedReduction, b: TracedReduction): boolean {
  if (!a.components || !b.components) return a.components === b.components;
  const components = new Set(a.components);
  return b.components.some((component) => components.has(component));
}

function transfersOf(events: readonly RunEvent[], history: NetworkHistory, hasQueue: boolean): AuditedTransfer[] {
  const isLink = (id: number): boolean => id < history.ids.count;
  const activityOf = ({ from, to, load, rate }: Piece) => ({
    from: secondsOf(from),
    to: secondsOf(to),
    speed: rate * load.time,
    shares: new Map(load.links.flatMap((id, i) => (isLink(id) ? [[id, rate * load.busy[i]] as const] : []))),
  });
  const linksOf = (transfer: Transfer, delay: number) => (time: number) => {
    const load = transfer.loadIn(history.changes.filter((change) => change <= time + secondsOf(delay)).length);
    return load.time < Infinity ? load.links : undefined;
  };
  const byGroup = new Map<string, TracedReduction[]>();
  /** By group: the end of its last round that was no collective, such as one with separate uploads. */
  const releases = new Map<string, number>();

  /** The buckets of one collective always follow each other. */
  function queuedUntil(reduction: TracedReduction): number {
    const group = String(reduction.members);
    const earlier = byGroup.get(group) ?? [];
    const end = earlier
      .filter((other) => (hasQueue || other.ready === reduction.ready) && haveSameCommunicator(other, reduction))
      .reduce(
        (last, { start, duration }) => Math.max(last, secondsOf(start + duration)),
        (hasQueue && releases.get(group)) || 0,
      );
    earlier.push(reduction);
    byGroup.set(group, earlier);
    return end;
  }

  return events.flatMap((event): AuditedTransfer[] => {
    if (event.kind === 'release') {
      const group = String(event.workers);
      releases.set(group, Math.max(releases.get(group) ?? 0, secondsOf(event.at)));
    }
    if (event.kind !== 'message' && event.kind !== 'reduction') return [];
    const { name, arrived } = arrivalIn(event);
    if (event.kind === 'reduction') {
      const { reduction, ready, lead, pieces } = event.reduction;
      return [
        {
          name,
          ready: secondsOf(ready - lead),
          end: arrived,
          activities: pieces.map(activityOf),
          queuedUntil: queuedUntil(event.reduction),
          linksAt: linksOf(reduction, event.delay),
        },
      ];
    }
    const { path, start, booking, isCancelled } = event.flight;
    const lastLoad = booking.pieces.at(-1)?.load as Route | undefined;
    const latency = Math.max(path.loadIn(0).latency, lastLoad?.latency ?? 0);
    return [
      {
        name,
        ready: secondsOf(start),
        end: isCancelled ? Math.min(arrived, secondsOf(booking.end)) : arrived - latency,
        activities: booking.pieces.map(activityOf),
        queuedUntil: 0,
        linksAt: linksOf(path, event.delay),
      },
    ];
  });
}
