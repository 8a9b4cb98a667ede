/**
 * Checks the messages of a training run against physics. It knows none of the timing rules, and imports nothing from
 * the clock. Times are in s and sizes in B.
 */

export interface AuditedLink {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly latency: number;
  /** The bytes that it can carry from the start of the run until `time`. */
  capacityUntil(time: number): number;
}

/** A message, or a whole collective. */
export interface AuditedMessage {
  readonly name: string;
  readonly sent: number;
  /** For a cancelled message, the time of its cancellation. */
  readonly arrived: number;
  /** What it has sent. */
  readonly bytes: number;
  /** The bytes on each link and interface. */
  readonly carried: ReadonlyMap<AuditedLink, number>;
  /** The two machines of a point-to-point message that has arrived. */
  readonly ends?: readonly [from: string, to: string];
  /** Messages only compete within an epoch. A rollback can begin a new one, because it repeats those in flight. */
  readonly epoch: number;
}

/** A worker computes with the content of a message, or sends something that depends on it. */
export interface Use {
  readonly worker: number;
  readonly at: number;
  readonly message: Pick<AuditedMessage, 'name' | 'arrived'>;
}

export interface AuditedRun {
  readonly messages: readonly AuditedMessage[];
  readonly uses: readonly Use[];
  readonly bytesSent: number;
}

const TOLERANCE = 1e-8;
const exceeds = (value: number, limit: number): boolean => value > limit * (1 + TOLERANCE) + 1e-11;

/** Returns a sentence for each violation. */
export function violationsOfPhysics({ messages, uses, bytesSent }: AuditedRun): readonly string[] {
  const bytes = messages.reduce((sum, message) => sum + message.bytes, 0);
  const areBytesEqual = !exceeds(bytes, bytesSent) && !exceeds(bytesSent, bytes);
  return [
    ...overloadedLinks(messages),
    ...messages.flatMap(impossibleDelivery),
    ...uses
      .filter(({ at, message }) => exceeds(message.arrived, at))
      .map(
        ({ worker, at, message }) => `worker ${worker} uses ${message.name} at ${at} s, before ${message.arrived} s`,
      ),
    ...(areBytesEqual ? [] : [`the messages have ${bytes} B, but bytesSent is ${bytesSent} B`]),
  ];
}

/** Times are measured as the capacity of the link since the start of the run, so that its speed is always 1. */
interface Job {
  readonly message: AuditedMessage;
  readonly release: number;
  readonly deadline: number;
  remaining: number;
}

function overloadedLinks(messages: readonly AuditedMessage[]): readonly string[] {
  const byLink = new Map<AuditedLink, Map<number, Job[]>>();
  for (const message of messages) {
    const { sent, arrived, carried, epoch } = message;
    for (const [link, remaining] of carried) {
      const epochs = byLink.get(link) ?? new Map<number, Job[]>();
      const jobs = epochs.get(epoch) ?? [];
      byLink.set(link, epochs.set(epoch, jobs));
      const deadline = link.capacityUntil(arrived + 1e-11);
      jobs.push({ message, release: link.capacityUntil(sent), deadline, remaining });
    }
  }
  return [...byLink].flatMap(([link, epochs]) =>
    [...epochs.values()]
      .flatMap((jobs) => firstLateJob(jobs)?.message ?? [])
      .map(({ name, arrived }) => `${link.name} exceeds its bandwidth before ${name} arrives at ${arrived} s`),
  );
}

/**
 * Earliest-deadline-first scheduling meets all deadlines exactly if, in every interval, the jobs that lie within it fit
 * into it. So one pass checks all intervals.
 */
function firstLateJob(jobs: readonly Job[]): Job | undefined {
  const waiting = jobs.toSorted((a, b) => b.release - a.release);
  const released: Job[] = [];
  let now = 0;
  while (waiting.length + released.length > 0) {
    const nextRelease = waiting.at(-1)?.release ?? Infinity;
    const job = released.at(-1);
    if (job && now + job.remaining <= nextRelease) {
      now += job.remaining;
      if (exceeds(now, job.deadline)) return job;
      released.pop();
      continue;
    }
    if (job) job.remaining -= nextRelease - now;
    now = nextRelease;
    const next = waiting.pop() as Job;
    released.splice(released.findLastIndex(({ deadline }) => deadline > next.deadline) + 1, 0, next);
  }
  return undefined;
}

/** The links of a message must lead to its receiver, bring all its bytes there, and take their latency. */
function impossibleDelivery({ name, sent, arrived, bytes, carried, ends }: AuditedMessage): readonly string[] {
  if (!ends || bytes === 0) return exceeds(sent, arrived) ? [`${name} arrives before it is sent`] : [];
  const earliest = new Map([[ends[0], sent]]);
  for (let pass = 0; pass < carried.size; pass++) {
    for (const { from, to, latency } of carried.keys()) {
      earliest.set(to, Math.min(earliest.get(to) ?? Infinity, (earliest.get(from) ?? Infinity) + latency));
    }
  }
  const possible = earliest.get(ends[1]) ?? Infinity;
  const delivered = [...carried].reduce((sum, [{ to }, part]) => sum + (to === ends[1] ? part : 0), 0);
  return [
    ...(exceeds(possible, arrived)
      ? [`${name} arrives at ${arrived} s, but its latency lasts until ${possible} s`]
      : []),
    ...(exceeds(bytes, delivered) ? [`only ${delivered} of the ${bytes} B of ${name} reach its receiver`] : []),
  ];
}
