/** Records the computations and messages of a training run for the audit. */
import type { NetworkHistory } from '../../../../runtime/operations/train/network-history.ts';
import type { TrainingTracer } from '../../../../runtime/operations/train/run-training.ts';
import type { MessageRole, TracedReduction } from '../../../../runtime/training/clock/ledger.ts';
import type { Flight } from '../../../../runtime/training/clock/links/transport.ts';
import { secondsOf } from '../../../../runtime/training/clock/ticks.ts';
import type { Use } from './physics.ts';

/** Times are in ticks of the ledger; the run is later by `delay`. */
export type RunEvent = { readonly step: number; readonly statement?: number; readonly delay: number } & Happening;

type Happening =
  /** `expectedAt`: its arrival before it was cancelled. */
  | {
      readonly kind: 'message';
      readonly flight: Flight;
      readonly role: MessageRole;
      readonly isBlocking: boolean;
      readonly expectedAt: number;
    }
  | { readonly kind: 'reduction'; readonly reduction: TracedReduction; readonly isBlocking: boolean }
  /** A gradient has no name. */
  | {
      readonly kind: 'computation';
      readonly worker: number;
      readonly at: number;
      readonly end: number;
      readonly name?: string;
    }
  | { readonly kind: 'stop'; readonly worker: number; readonly at: number }
  | { readonly kind: 'release'; readonly workers: readonly number[]; readonly at: number; readonly isRestart?: true };

export function createRecorder() {
  const events: RunEvent[] = [];
  let history: NetworkHistory | undefined;
  let locate: (() => number | undefined) | undefined;
  let nWorkers = 0;
  let [step, delay, nRuns] = [0, 0, 0];
  // A run that diverges is repeated to find the cause.
  const add = (event: Happening) => nRuns === 1 && events.push({ ...event, step, delay, statement: locate?.() });
  const tracer: TrainingTracer = {
    start(count) {
      nWorkers = count;
      nRuns++;
    },
    locate(statementNow) {
      locate = statementNow;
    },
    endStep(_, total) {
      step++;
      delay = total;
    },
    add(worker, activity, at, end, name) {
      if (end <= at) return;
      if (activity === 'computing') add({ kind: 'computation', worker, at, end, name });
      else if (name === 'restart after a failure')
        add({ kind: 'release', workers: [worker], at: end, isRestart: true });
    },
    onRelease: (workers, at) => add({ kind: 'release', workers, at }),
    cut: (worker, at) => add({ kind: 'stop', worker, at }),
    onMessage: (flight, role, isBlocking) =>
      add({ kind: 'message', flight, role, isBlocking, expectedAt: flight.start + flight.duration }),
    onReduction: (reduction, isBlocking) => add({ kind: 'reduction', reduction, isBlocking }),
    onLinkUsage(_, ofRun) {
      history = ofRun;
    },
  };
  return { tracer, recorded: () => ({ events, history, nWorkers }) };
}

/** The name of a message or a collective, and its arrival in s. */
export function arrivalIn(event: RunEvent & { kind: 'message' | 'reduction' }): Use['message'] {
  const { start, duration } = event.kind === 'message' ? event.flight : event.reduction;
  const what =
    event.kind === 'message' ? `${event.role} ${event.flight.path.from} → ${event.flight.path.to}` : 'collective';
  return { name: `the ${what} of step ${event.step}`, arrived: secondsOf(start + duration) };
}
