/**
 * Reads the trace of one rank: the work of its GPU and the synchronizations of its host, in the order of their calls.
 */
import { FileError } from '../../base/files/file-error.ts';
import { createTraceScanner } from './scan-trace.ts';
import { type Annotation, isOfLibrary, messageOf, type TracedMessage, type TraceEvent } from './trace-events.ts';
import { type Span, stepsOf, type TracedSteps } from './traced-steps.ts';

/** Times are in microseconds from the first call. */
export interface Work {
  /**
   * `sync`: the host waits for the GPU. `wait`: a stream is told to wait for another one, of which the trace names
   * neither.
   */
  readonly kind: 'compute' | 'message' | 'sync' | 'wait';
  readonly called: number;
  readonly start: number;
  readonly end: number;
  readonly stream: number;
  readonly message?: TracedMessage;
}

export interface RankTrace extends TracedSteps {
  readonly rank?: number;
  readonly nRanks?: number;
  readonly gpu?: string;
  /** GPUs that the process sees. */
  readonly nDevices: number;
  /** Present if it was recorded with `record_shapes=True`. */
  readonly hasShapes?: true;
  readonly work: readonly Work[];
}

export interface TraceReader {
  push(piece: string): void;
  /** @throws FileError */
  finish(): RankTrace;
}

/** Whether the beginning of a file is that of a trace. */
export const isTrace = (head: string): boolean =>
  /^\s*[{[]/.test(head) &&
  /"(?:traceEvents|schemaVersion|deviceProperties|distributedInfo)"\s*:|"ph"\s*:\s*"[XM]"/.test(head);

/** Before PyTorch 1.12 the categories were `Kernel`, `Memcpy`, `Memset` and `Runtime`. */
const CATEGORY = /"cat"\s*:\s*"(\w*)"/;
const OF_GPU = /^(?:kernel|(?:gpu_)?mem(?:cpy|set))$/i;
const CALLS = /^(?:cuda_runtime|cuda_driver|runtime)$/i;
const OF_HOST = /"(?:record_param_comms|ProfilerStep#\d+|Optimizer\.step#[^"]+|nccl:[^"]+)"/;

export function createTraceReader(): TraceReader {
  const onGpu: (Span & { correlation: unknown; stream: number; kernel?: string; args?: TraceEvent['args'] })[] = [];
  const calls = new Map<unknown, number>();
  const ofHost: Work[] = [];
  const launches: (Span & Pick<TraceEvent, 'args'>)[] = [];
  const annotations: (Span & Annotation)[] = [];
  const steps = new Map<string, Span>();
  const updates: number[] = [];
  const fields: Record<string, unknown> = {};
  const take = (category: string, { name = '', ts, dur, args }: TraceEvent): void => {
    const start = Number(ts);
    const span = { start, end: start + Number(dur) };
    if (!Number.isFinite(span.end)) return;
    if (OF_GPU.test(category)) {
      const named = isOfLibrary(name) && { kernel: name, args };
      onGpu.push({ ...span, correlation: args?.correlation, stream: Number(args?.stream) || 0, ...named });
    } else if (CALLS.test(category)) {
      calls.set(args?.correlation, start);
      const kind = /Synchronize$/.test(name) ? 'sync' : /StreamWaitEvent$/.test(name) ? 'wait' : undefined;
      if (kind) ofHost.push({ kind, called: start, ...span, stream: 0 });
    } else if (name.startsWith('ProfilerStep')) steps.set(name, span);
    else if (name.startsWith('Optimizer.step')) updates.push(start);
    else if (name.startsWith('nccl:')) annotations.push({ ...span, name, args });
    else if (args?.['Collective name'] !== 'wait') launches.push({ ...span, args });
  };
  const scanner = createTraceScanner({
    event: (json) => {
      const category = CATEGORY.exec(json)?.[1] ?? '';
      const isWanted =
        OF_GPU.test(category) || CALLS.test(category) || (!/^gpu_|^python/.test(category) && OF_HOST.test(json));
      if (isWanted) take(category, parsed(json) ?? {});
    },
    field: (json) => Object.assign(fields, parsed(`{${json}}`)),
  });
  const finish = (): RankTrace => {
    if (!scanner.isComplete())
      throw new FileError(1, 'the trace is truncated', 'copy it again after the profiler has finished writing it');
    if (onGpu.length === 0)
      throw new FileError(1, 'the trace has no GPU activity', 'profile with `ProfilerActivity.CUDA`');
    const [launchAt, annotationAt] = [spanFinder(launches), spanFinder(annotations)];
    const groupSize = groupSizeOf(fields);
    const work = onGpu.flatMap(({ start, end, stream, correlation, kernel, args }): Work[] => {
      // Ranks differ in the kernels that were launched before the trace began.
      const called = calls.size === 0 ? start : calls.get(correlation);
      if (called === undefined) return [];
      if (kernel === undefined) return [{ kind: 'compute', called, start, end, stream }];
      const own = args?.['Collective name'] === undefined ? launchAt(called)?.args : args;
      const message = messageOf(kernel, own, annotationAt(called), groupSize);
      return [{ kind: 'message', called, start, end, stream, message: withRanks(message, fields) }];
    });
    // NCCL lets its own stream wait at each launch.
    const others = ofHost.filter(({ kind, called }) => kind === 'sync' || !launchAt(called));
    const earlierEnd = onGpu.reduce(
      (last, { end, correlation }) => (calls.has(correlation) ? last : Math.max(last, end)),
      Number.NEGATIVE_INFINITY,
    );
    work.sort((a, b) => a.called - b.called);
    const marks = { steps: [...steps.values()], updates, earlierEnd };
    return { ...headOf(fields), ...stepsOf(marks, work), work: fromZero([...work, ...others]) };
  };
  return { push: scanner.push, finish };
}

/** Kineto does not escape all names, so that single events can be broken. */
function parsed(json: string): TraceEvent | undefined {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

/** Finds the span that contains a time. */
function spanFinder<T extends Span>(spans: readonly T[]): (time: number) => T | undefined {
  const sorted = spans.toSorted((a, b) => a.start - b.start);
  return (time) => {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (sorted[middle].start <= time) low = middle + 1;
      else high = middle;
    }
    return low > 0 && time <= sorted[low - 1].end ? sorted[low - 1] : undefined;
  };
}

interface Head {
  readonly distributedInfo?: {
    readonly rank?: unknown;
    readonly world_size?: unknown;
    readonly pg_config?: readonly { readonly pg_name?: unknown; readonly ranks?: unknown }[];
  };
  readonly record_shapes?: unknown;
  readonly deviceProperties?: readonly { readonly name?: unknown }[];
}

function headOf({
  distributedInfo: info,
  deviceProperties: devices,
  record_shapes,
}: Head): Omit<RankTrace, 'nSteps' | 'work'> {
  const whole = (value: unknown): number | undefined =>
    Number.isInteger(value) && Number(value) >= 0 ? Number(value) : undefined;
  const name = devices?.[0]?.name;
  return {
    rank: whole(info?.rank),
    nRanks: whole(info?.world_size),
    gpu: typeof name === 'string' ? name : undefined,
    nDevices: devices?.length ?? 0,
    ...(Boolean(record_shapes) && { hasShapes: true }),
  };
}

/** NaN if the process groups differ in size. A trace that lists none is taken to have one group of all ranks. */
function groupSizeOf({ distributedInfo: info }: Head): number {
  const groups = Array.isArray(info?.pg_config) ? info.pg_config : [];
  const sizes = groups.map((group) => (Array.isArray(group?.ranks) && group.ranks.length) || info?.world_size);
  return sizes.every((size) => size === info?.world_size) ? Number(info?.world_size) : Number.NaN;
}

/** Events shorten long lists of ranks, which the head of the trace has in full. */
function withRanks(message: TracedMessage, { distributedInfo: info }: Head): TracedMessage {
  if (message.ranks || !Array.isArray(info?.pg_config)) return message;
  const ranks = info.pg_config.find((group) => String(group?.pg_name) === message.group)?.ranks;
  return Array.isArray(ranks) && ranks.length > 0 && ranks.every(Number.isInteger) ? { ...message, ranks } : message;
}

function fromZero(work: readonly Work[]): readonly Work[] {
  const sorted = work.toSorted((a, b) => a.called - b.called || a.start - b.start);
  const first = sorted[0]?.called ?? 0;
  return sorted.map((one) => ({ ...one, called: one.called - first, start: one.start - first, end: one.end - first }));
}
