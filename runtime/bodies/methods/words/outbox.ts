/** The values that all workers hand to one call that sends, with the compression and attacks of the workers. */
import { isOnDevice, newVector } from '../../../api/device/vectors.ts';
import type { Route, SentMessage } from '../../../api/sending.ts';
import { EvaluationError } from '../../../base/expr/evaluate.ts';
import { rowViews } from '../../../training/methods/workers/plain-source.ts';
import { labelOf } from '../composed-compression.ts';
import { asTensor, haveSameShape, type Shape, shapeText, type Tensor, tensorOn } from '../tensor.ts';
import { layersOfShape } from './kind-calls.ts';
import { trainingOf } from './training.ts';
import type { CallOfAll, Host, Site } from './word.ts';

export interface Outbox extends Route {
  /** A row for each worker. */
  readonly rows: Float64Array;
  readonly views: readonly Float64Array[];
  /** Whether the body has compressed the values, so that the workers do not. */
  readonly isCompressed: boolean;
  /** Tensors of this shape on the rows of an array. */
  tensorsOn(array: Float64Array): readonly Tensor[];
  /** Replaces the rows of these workers, or of all, by what arrives. */
  alter(workers?: readonly number[]): void;
}

type Args = Parameters<CallOfAll>[0];

/** Ways of one call whose buffers are kept. A mask can select another number of components in every step. */
const MOST_WAYS = 8;
/** A loop copies vectors up to this length faster than `set`. */
const MAX_LOOPED = 16;

/**
 * The call of a word that sends its first argument. `prepare` is called once for each way in which it is sent: a value
 * can be compressed in some steps and not in others.
 */
export function sendingCall<Result>(
  { host, isInEveryStep, reply: replyOf }: Site,
  messageOf: (first: readonly unknown[]) => Pick<SentMessage, 'form' | 'among' | 'isMasked'>,
  prepare: (outbox: Outbox) => (argsOf: Args) => Result,
  isSender: (args: readonly unknown[]) => boolean = () => true,
): (argsOf: Args) => Result {
  const routes = new Map<string, Route>();
  const known: {
    shape: Shape;
    label: string;
    among: number | undefined;
    outbox: Outbox;
    call: (argsOf: Args) => Result;
  }[] = [];
  return (argsOf: Args) => {
    const first = asTensor(argsOf[0][0]);
    const { form, among, isMasked } = messageOf(argsOf[0]);
    const isCompressed = argsOf.every((args) => (args[0] as Tensor).sentAs !== undefined || !isSender(args));
    const compressor = isCompressed ? ((argsOf.find(isSender) ?? argsOf[0])[0] as Tensor).sentAs : undefined;
    const reply = replyOf?.();
    const label = compressor || reply ? `${labelOf(compressor)}, ${labelOf(reply)}` : '';
    let way = known.find((one) => haveSameShape(one.shape, first) && one.label === label && one.among === among);
    if (!way) {
      const shape = { rows: first.rows, columns: first.columns };
      const isNumber = typeof argsOf[0][0] !== 'object';
      const layers = layersOfShape(shape, host);
      const count = first.data.length;
      const message = { form, among, isMasked, compressor, reply, isNumber, isInEveryStep, layers, count };
      const key = `${shapeText(shape)} ${label} ${among}`;
      const route = routes.get(key) ?? trainingOf(host).setting.sending?.route(message) ?? {};
      routes.set(key, route);
      const outbox = createOutbox(host, shape, message, route);
      way = { shape, label, among, outbox, call: prepare(outbox) };
      if (known.push(way) > MOST_WAYS && isMasked) known.shift();
    }
    for (let worker = 0; worker < argsOf.length; worker++) {
      const value = asTensor(argsOf[worker][0]);
      if (!haveSameShape(value, first)) {
        throw new EvaluationError(`workers must send equal shapes, found ${shapeText(first)} and ${shapeText(value)}`);
      }
      const view = way.outbox.views[worker];
      if (view.length > MAX_LOOPED || isOnDevice(view)) view.set(value.data);
      else for (let i = 0; i < view.length; i++) view[i] = value.data[i];
    }
    return way.call(argsOf);
  };
}

function createOutbox(host: Host, shape: Shape, message: SentMessage, route: Route): Outbox {
  const rows = newVector(host.nWorkers * message.count);
  const views = rowViews(message.count)(rows);
  const isCompressed = message.compressor !== undefined;
  const { send, corrupt } = route.messages ?? {};
  return {
    ...route,
    rows,
    views,
    isCompressed,
    tensorsOn: (array) => rowViews(message.count)(array).map((row) => tensorOn(row, shape.rows, shape.columns)),
    alter(workers) {
      if (send && !isCompressed) for (const worker of workers ?? views.keys()) send(worker, views[worker]);
      corrupt?.(rows);
    },
  };
}
