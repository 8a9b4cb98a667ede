/**
 * The events of PyTorch's profiler (Kineto) that matter here, and what the arguments of a collective say. Times are in
 * microseconds.
 */
import type { Measured } from '../../collectives/schedule/collectives.ts';

export interface TraceEvent {
  readonly cat?: string;
  readonly name?: string;
  readonly tid?: number | string;
  readonly ts?: number | string;
  readonly dur?: number | string;
  readonly args?: Readonly<Record<string, unknown>>;
}

export interface TracedMessage {
  /** Absent if the trace does not tell it, and for sends between two ranks. */
  readonly collective?: Measured;
  /** B, as nccl-tests counts them; absent if the trace does not tell them. */
  readonly size?: number;
  /** The name of the process group, and its ranks if the event lists them all. */
  readonly group?: string;
  readonly ranks?: readonly number[];
  /** Older versions of PyTorch record only this of the process group. */
  readonly groupSize?: number;
  /** Whether it joins only two ranks of its group, as the sends of a pipeline do. */
  readonly isSend?: true;
}

/**
 * In names of operations (`_reduce_scatter_base`) and of kernels (`ncclDevKernel_AllGather_RING_LL`). The first that
 * fits holds.
 */
const COLLECTIVES: readonly (readonly [RegExp, Measured])[] = [
  [/reduce_?scatter/i, 'reduceScatter'],
  [/all_?reduce|barrier/i, 'allReduce'],
  [/all_?gather/i, 'allGather'],
  [/all_?to_?all/i, 'allToAll'],
  [/broadcast/i, 'broadcast'],
  [/reduce/i, 'reduce'],
  [/gather/i, 'gather'],
  [/scatter/i, 'scatter'],
];

/** By the names in PyTorch (`BFloat16`) and in C++ (`c10::BFloat16`, `long int`). The first that fits holds. */
const BYTES: readonly (readonly [RegExp, number])[] = [
  [/Complex<?Double/i, 16],
  [/Double|Long|Int64|Complex<?Float/i, 8],
  [/Byte|Char|Bool|Float8|Float4/i, 1],
  [/Half|BFloat16|Short|Int16/i, 2],
  [/Float|Int/i, 4],
];
const bytesOf = (type: unknown): number => BYTES.find(([form]) => form.test(String(type)))?.[1] ?? Number.NaN;

/** The annotation around a launch, such as `nccl:all_reduce`. With `record_shapes`, it has the shapes of the inputs. */
export type Annotation = Pick<TraceEvent, 'name' | 'args'>;

/** In bytes. `groupSize`: NaN if it is unknown. */
function annotatedSize({ args = {} }: Annotation, collective: Measured | undefined, groupSize: number): number {
  const { 'Input Dims': shapes, 'Input type': types } = args;
  // Versions differ in which tensors they record for a scatter.
  if (!Array.isArray(shapes) || !Array.isArray(types) || collective === 'scatter') return Number.NaN;
  const input = shapes.reduce(
    (sum: number, shape, i) => sum + [shape].flat().reduce((size, length) => size * length, bytesOf(types[i])),
    0,
  );
  return collective === 'allGather' || collective === 'gather' ? input * groupSize : input;
}

export const isOfLibrary = (kernel: string): boolean => /^(?:void )?(?:nccl|rccl|msccl)/i.test(kernel);

/**
 * `args`: of the kernel, or of the operation that has launched it. `annotation` supplies what they lack. `nRanks`: the
 * size of every process group, if all have the same.
 */
export function messageOf(
  kernel: string,
  args: TraceEvent['args'] = {},
  annotation: Annotation = {},
  nRanks = Number.NaN,
): TracedMessage {
  const operation = String(args['Collective name'] ?? annotation.name ?? '');
  const collective: Measured | undefined = [operation, kernel].flatMap(
    (name) => COLLECTIVES.find(([form]) => form.test(name))?.[1] ?? [],
  )[0];
  const count = Math.max(Number(args['In msg nelems'] ?? 0), Number(args['Out msg nelems'] ?? 0));
  const size =
    count * bytesOf(args.dtype) || annotatedSize(annotation, collective, Number(args['Group size'] ?? nRanks));
  const listed = /^\[[\d, ]+\]$/.exec(String(args['Process Group Ranks']))?.[0];
  const group = args['Process Group Name'];
  return {
    collective,
    size: size > 0 ? size : undefined,
    group: group === undefined ? undefined : String(group),
    ranks: listed?.match(/\d+/g)?.map(Number),
    groupSize: Number(args['Group size']) || undefined,
    ...(collective === undefined &&
      (/send|recv/i.test(operation) || (operation !== '' && /SendRecv/.test(kernel))) && { isSend: true }),
  };
}
