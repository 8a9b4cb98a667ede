import assert from 'node:assert/strict';
import { type Profile, profileOf } from '../../../../runtime/nccl/traces/profile.ts';
import { createTraceReader, type RankTrace } from '../../../../runtime/nccl/traces/read-trace.ts';
import { recordedStepsIn } from '../../../../runtime/nccl/traces/recorded-steps.ts';
import { replay } from '../../../../runtime/nccl/traces/replay.ts';
import { timeInCollectives } from '../../../../runtime/nccl/traces/time-in-collectives.ts';
import type { TraceEvent } from '../../../../runtime/nccl/traces/trace-events.ts';
import { type MadeUp, STRAGGLER, writeTraces } from './write-traces.ts';

function read(text: string, piece = text.length): RankTrace {
  const reader = createTraceReader();
  for (let at = 0; at < text.length; at += piece) reader.push(text.slice(at, at + piece));
  return reader.finish();
}

const profileWith = (changes: Partial<MadeUp> = {}): Profile =>
  profileOf(writeTraces({ ...STRAGGLER, ...changes }).map((text) => read(text)));
const inUs = (seconds: number): number => Math.round(1e6 * seconds);

describe('the traces of a training', () => {
  it('are read alike in pieces of any size, with marks and escapes in names', () => {
    const [text] = writeTraces(STRAGGLER);
    assert.equal(read(text).work.length, 12);
    for (const piece of [1, 2, 7, 100]) assert.deepEqual(read(text, piece), read(text));
    assert.deepEqual(read(JSON.stringify(JSON.parse(text), null, 2), 13), read(text));
    assert.deepEqual(read(JSON.stringify(JSON.parse(text).traceEvents)).work, read(text).work);
  });

  it('have the shortest kernel as the transfer, the rest as waiting, and the rank that comes last', () => {
    const { stepTime, transfer, waiting, lateRanks } = timeInCollectives(profileWith());
    assert.deepEqual([stepTime, transfer, waiting].map(inUs), [14_300, 1200, (3 * 3000) / 4]);
    assert.deepEqual(lateRanks, [{ rank: 2, nLast: 3, share: 1 }]);
  });

  it('have the sizes of the operations of the host if kernels lack them', () => {
    assert.deepEqual(profileWith({ isOld: true }), profileWith());
  });

  it('keep process groups apart', () => {
    const profile = profileWith({ groupSize: 2 });
    assert.deepEqual(profile.groups, [
      [0, 1],
      [2, 3],
    ]);
    assert.equal(inUs(timeInCollectives(profile).waiting), 3000 / 4);
  });

  it('are matched if one begins a step later', () => {
    const traces = writeTraces({ ...STRAGGLER, nSteps: 6 }).map((text) => read(text));
    // Steps of different lengths tell which collectives belong together.
    const uneven = traces.map((trace) => ({
      ...trace,
      work: trace.work.map((one, i) => ({
        ...one,
        start: one.start + 500 * (i >> 2) ** 2,
        end: one.end + 500 * (i >> 2) ** 2,
      })),
    }));
    const { ranks } = profileOf(
      uneven.map((trace, rank) => (rank === 1 ? { ...trace, work: trace.work.slice(4) } : trace)),
    );
    const [first, second] = ranks.map(({ tasks }) => tasks.flatMap((task) => (task[4] >= 0 ? [task[2]] : [])));
    assert.equal(first.length, 5);
    assert.deepEqual(second, first);
  });

  it('are replayed as the closed form says: computation, transfer and update of the slowest rank', () => {
    for (const waits of ['fewest', 'most'] as const) {
      for (const transfer of [0, 1200, 12_000])
        assert.equal(replay(profileWith(), () => transfer, waits).time, 3 * (13_000 + transfer + 100));
    }
  });

  it('are refused if they are cut, or of two trainings', () => {
    const [text] = writeTraces(STRAGGLER);
    assert.throws(() => read(text.slice(0, -40)), /is truncated/);
    const other = writeTraces({ ...STRAGGLER, nRanks: 2 })[1];
    assert.throws(() => profileOf([read(text), read(other)]), /found traces with 4 and with 2 ranks/);
  });
});

describe('the steps of a trace', () => {
  /** The trace of rank 0, with three steps of 14.3 ms. */
  function changed(change: (event: TraceEvent) => readonly TraceEvent[]): string {
    const trace = JSON.parse(writeTraces(STRAGGLER)[0]);
    return JSON.stringify({ ...trace, traceEvents: trace.traceEvents.flatMap(change) });
  }
  const withMarks = (change: (mark: TraceEvent, start: number) => readonly TraceEvent[]): string =>
    changed((event) => (event.name?.startsWith('ProfilerStep') ? change(event, Number(event.ts)) : [event]));
  const stepTimeOf = (text: string): number => inUs(timeInCollectives(profileOf([read(text)])).stepTime);
  const notesOf = (text: string): string => recordedStepsIn(text, 'most').notes.join();
  const update = (ts: number): TraceEvent => ({
    cat: 'user_annotation',
    name: 'Optimizer.step#AdamW.step',
    ts,
    dur: 1,
  });

  it('are the steps of the optimizer if the profiler had no schedule', () => {
    const text = withMarks((_, start) => [update(start + 6)]);
    assert.equal(stepTimeOf(text), 14_300);
    assert.doesNotMatch(notesOf(text), /counts as one step/);
  });

  it('have a pause each without a schedule, although the trace spans one fewer', () => {
    const events = [0, 1, 2].flatMap((step): TraceEvent[] => {
      const [ts, args] = [30_000 * step, { correlation: step, stream: 7 }];
      const sent = { ...args, 'Collective name': 'allreduce', 'In msg nelems': 9, dtype: 'Float', 'Group size': 2 };
      return [
        { cat: 'cuda_runtime', name: 'cudaLaunchKernel', ts, dur: 1, args },
        { cat: 'kernel', name: 'ncclDevKernel_AllReduce_Sum_f32_RING_LL', ts, dur: 10_000, args: sent },
        update(ts + 5),
      ];
    });
    assert.equal(stepTimeOf(JSON.stringify({ traceEvents: events })), 30_000);
  });

  it('are unknown if optimizers follow each other', () => {
    const text = withMarks((_, start) => [update(start + 6), update(start + 8)]);
    assert.equal(stepTimeOf(text), 3 * 14_300);
    assert.match(notesOf(text), /a whole trace counts as one step/);
  });

  it('do not include the empty step after a loop that ends before the schedule', () => {
    const empty = { name: 'ProfilerStep#3', ts: 1e9 + 50_000, dur: 10 };
    const text = withMarks((mark) => (mark.name === 'ProfilerStep#2' ? [mark, { ...mark, ...empty }] : [mark]));
    assert.equal(stepTimeOf(text), 14_300);
  });

  it('include the time before the first launch and after the last kernel', () => {
    const longer = { 'ProfilerStep#0': { ts: 1e9 - 6000, dur: 6009 }, 'ProfilerStep#2': { dur: 43_000 - 20 + 3000 } };
    const extended = (event: TraceEvent): TraceEvent => ({ ...event, ...longer[event.name as keyof typeof longer] });
    const isEarlier = ({ args }: TraceEvent): boolean => args?.correlation === -1;
    assert.equal(stepTimeOf(changed((event) => (isEarlier(event) ? [] : [extended(event)]))), 14_300 + 9000 / 3);
    // While the GPU still runs the previous step, the host delays nothing.
    assert.equal(stepTimeOf(changed((event) => [extended(event)])), 14_300 + 3000 / 3);
  });

  it('have a note if a smaller group has no ranks', () => {
    const sized = (size: number): string =>
      changed((event) => [{ ...event, args: { ...event.args, 'Process Group Ranks': undefined, 'Group size': size } }]);
    assert.match(notesOf(sized(2)), /count as collectives of all ranks/);
    assert.doesNotMatch(notesOf(sized(4)), /count as collectives of all ranks/);
  });
});
