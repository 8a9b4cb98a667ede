/** Follows the variables of a random body to find the messages on which each gradient and each sent value depends. */
import { secondsOf } from '../../../../runtime/training/clock/ticks.ts';
import type { Line } from '../clock/reference-clock.ts';
import type { Use } from './physics.ts';
import { arrivalIn, type RunEvent } from './run-events.ts';

/** By worker: the last message to arrive. */
type Value = Use['message'][];

const NOTHING: Use['message'] = { name: 'nothing', arrived: 0 };
const later = (a: Use['message'], b: Use['message']) => (b.arrived > a.arrived ? b : a);

/** `lineOf` returns the index in `lines` of a statement. */
export function valueUses(
  lines: readonly Line[],
  nWorkers: number,
  events: readonly RunEvent[],
  lineOf: (statement: number) => number,
): readonly Use[] {
  const fresh = (): Value => Array(nWorkers).fill(NOTHING);
  const values = { x: fresh(), a: fresh(), b: fresh() };
  const delayed = lines.map((): Value[] => []);
  const uses: Use[] = [];

  /** Returns what arrives in the call. */
  function follow(argument: Value, ofCall: readonly RunEvent[]): Value {
    const arrived = fresh();
    const use = (worker: number, ticks: number) =>
      uses.push({ worker, at: secondsOf(ticks), message: argument[worker] });
    // A worker that a deadline has stopped takes part only for the result.
    const stopped = ofCall.flatMap((event) => (event.kind === 'stop' ? event.worker : []));
    for (const event of ofCall) {
      if (event.kind === 'computation' && !event.name) use(event.worker, event.at);
      if (event.kind === 'reduction') {
        for (const worker of event.reduction.senders) {
          if (!stopped.includes(worker)) use(worker, event.reduction.start);
          arrived[worker] = arrivalIn(event);
        }
      }
      if (event.kind !== 'message' || event.role === 'download') continue;
      const { path, start } = event.flight;
      if (event.role !== 'reply') use(path.from, start);
      if (event.role !== 'upload') arrived[path.to] = later(arrived[path.to], arrivalIn(event));
    }
    return arrived;
  }

  function resultOf(line: Line, index: number, step: number): Value {
    const argument = values[line.from];
    const withArgument = (other: Value): Value => other.map((one, worker) => later(one, argument[worker]));
    const ofCall = events.filter((event) => event.step === step && lineOf(event.statement ?? -1) === index);
    const arrived = follow(argument, ofCall);
    if (line.call === 'add') return withArgument(values[line.other]);
    if (line.call === 'gradientAt')
      return argument.map((one, worker) => (worker < line.first ? values[line.to][worker] : one));
    if (line.call === 'mix' || line.call === 'push') return withArgument(arrived);
    if (line.call !== 'average') return arrived;
    delayed[index].push(arrived);
    const due = delayed[index].at(-1 - (line.delay ?? 0)) ?? fresh();
    return line.only ? withArgument(due) : due;
  }

  for (let step = 0; step <= (events.at(-1)?.step ?? 0); step++) {
    for (const [index, line] of lines.entries())
      if (step % line.period === 0) values[line.to] = resultOf(line, index, step);
  }
  return uses;
}
