/** The timeline and the trace file of a point show the run that produced its row. */

import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import { defineEngine } from '../../../runtime/api/engine.ts';
import type { PointDetails, Timeline } from '../../../runtime/api/point-details.ts';
import { catalogWith } from '../../../runtime/host/plugins/catalog-with.ts';
import { createExpansion } from '../../../runtime/operations/expand.ts';
import { pointAnswer } from '../../../runtime/operations/point-answer.ts';
import { createPointRunner } from '../../../runtime/operations/run-point.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { sample, sampleGenerated } from '../../size.ts';

const analyze = createAnalyzer(builtinCatalog);

async function opened(lines: string, declarations = '', catalog: Catalog = builtinCatalog) {
  const text = `${declarations}\nexperiment e {\n  ${lines}\n}\n`;
  const { planned, issues } = await (catalog === builtinCatalog ? analyze : createAnalyzer(catalog))(
    text,
    'memory:/e.syncline',
  );
  assert.ok(planned, JSON.stringify(issues));
  const [experiment] = planned.plan.experiments;
  const row = createPointRunner(catalog)(createExpansion(experiment).specAt(0, 0));
  assert.ok(row.ok, JSON.stringify(row));
  const answer = (file?: 'trace') => JSON.parse([...pointAnswer(experiment, { axes: {}, file }, catalog)].join(''));
  const timeline: PointDetails = answer();
  assert.ok(timeline.kind === 'timeline', JSON.stringify(timeline));
  assert.equal(timeline.time, row.metrics.stepTime ?? row.metrics.time, lines);
  if (row.chosen) assert.ok(timeline.title.startsWith(`${row.chosen} on `), `${timeline.title} for ${row.chosen}`);
  return { timeline, trace: () => answer('trace') };
}

const lastEnd = ({ bars }: Timeline): number => bars.end.reduce((a, b) => Math.max(a, b), 0);

const TORUS = 'torus(4, 4, bandwidth: 16 GB/s, latency: 2 us)';
const ALGORITHMS = ['ring', 'halvingDoubling', 'direct', 'doubleBinaryTree', 'multitree'];
const ENGINES = ['auto', 'analytic', 'analytic(order: step)', 'flow', 'flow(calls: blocking)', 'packet', 'ncclCosts'];

describe('the timeline of a point and its row', () => {
  for (const [turn, engine] of sample(ENGINES, 2).entries()) {
    it(`agree with \`fidelity ${engine}\`, without scaling`, async () => {
      for (const algorithm of sampleGenerated(ALGORITHMS, { reduced: 5, complete: 3 }, turn)) {
        const { timeline } = await opened(`allreduce 64 KiB on ${TORUS} using ${algorithm}\n  fidelity ${engine}`);
        const { time, bars, note = '' } = timeline;
        assert.doesNotMatch(note, /scaled/);
        // The last message leaves its link one latency before it arrives, and `packet` then adds it up.
        const rest = time - lastEnd(timeline) - (engine === 'ncclCosts' ? 0 : 2e-6);
        assert.ok(Math.abs(rest) < (engine === 'packet' ? 1e-7 : 1e-12), `${algorithm}: ${rest}`);
        assert.ok(Math.min(...bars.start) < 1e-7, `${algorithm}: the first bar begins at ${Math.min(...bars.start)}`);
      }
    });
  }

  it('has the overhead of `ncclCosts` as a named bar before the messages', async () => {
    const { timeline } = await opened('allreduce 16 MiB on h100(nodes: 2) using ring\n  fidelity ncclCosts');
    const { lines, bars, note } = timeline;
    assert.equal(lines[bars.line[0]].name, 'ncclCosts overhead');
    assert.equal(Math.min(...bars.start.slice(1)), bars.end[0]);
    assert.match(note ?? '', /The first line shows [\d.]+ µs of ncclCosts overhead/);
  });

  for (const lines of sample(
    [
      'allreduce 1 MiB on h100(nodes: 2) using nccl',
      'allreduce 1 MiB on h100(nodes: 2) using nccl\n  fidelity ncclCosts',
      'allreduce 1 MiB on h100(nodes: 2) using nccl\n  fidelity flow',
      'allreduce 1 MiB on h100(nodes: 16) using nccl',
      'allreduce 64 KiB on ring(4, bandwidth: 16 GB/s, latency: 2 us) using best\n  fidelity ncclCosts',
      'allreduce 64 KiB on ring(4, bandwidth: 16 GB/s, latency: 2 us) using best',
      `alltoall 1 MiB on ${TORUS} using direct\n  imbalance 2`,
      `allgather 1 MiB on ${TORUS} using ring\n  fidelity ncclCosts`,
      `allreduce resnet50() on ${TORUS} using direct\n  fidelity ncclCosts`,
      'pretrain llama3_8b with parallel(tensor: 2, pipeline: 2, batch: 32) on h100(nodes: 1)',
      'pretrain llama3_8b with parallel(tensor: 4, batch: 32, sites: 2, between: 10 Gbps) on h100(nodes: 1)',
    ],
    7,
  )) {
    it(`agree for \`${lines.replace('\n ', ';')}\``, async () => {
      const { timeline } = await opened(lines);
      assert.ok(lastEnd(timeline) <= timeline.time * (1 + 1e-8) && lastEnd(timeline) > 0.75 * timeline.time);
    });
  }

  it('names the links of a declared topology with the numbers of the file', async () => {
    const cables = ['0 <-> 2', '2 <-> 1', '1 <-> 3', '3 <-> 0'];
    const links = cables.map((one) => `  link ${one.replace(/\d/g, 'gpu[$&]')} (bandwidth: 1 GB/s, latency: 1 us)`);
    const topology = `topology odd {\n  node gpu[4]\n${links.join('\n')}\n}`;
    const { timeline } = await opened('allreduce 1 MB on odd using ring', topology);
    for (const line of new Set(timeline.bars.line)) {
      const [a, b] = timeline.lines[line].name.match(/\d/g)!;
      assert.ok(cables.includes(`${a} <-> ${b}`) || cables.includes(`${b} <-> ${a}`), `${a} to ${b}`);
    }
    assert.ok(Math.abs(timeline.time - lastEnd(timeline) - 1e-6) < 1e-12);
  });

  it('says that it is scaled if an engine reports only a total time', async () => {
    const slow = defineEngine({
      ...{ name: 'slow', summary: 'One second.', doc: '', cites: [], params: {}, examples: [] },
      simulate: ({ shape }) => ({ time: 1, linkBusy: new Float64Array(shape.nLinks) }),
    });
    const catalog = catalogWith(builtinCatalog, [{ key: 'slow', kinds: [slow] }]).catalog;
    const { timeline } = await opened(`allreduce 1 MiB on ${TORUS} using ring\n  fidelity slow`, '', catalog);
    assert.match(
      timeline.note ?? '',
      /scaled to the total time, because the engine slow reports no individual messages/,
    );
  });

  it('is also in the trace file, whose tracks have no overlapping events', async () => {
    const { timeline, trace } = await opened(`allreduce 1 MiB on ${TORUS} using direct\n  fidelity ncclCosts`);
    const { otherData, traceEvents } = trace();
    assert.equal(otherData.time, timeline.time);
    const busyUntil = new Map<number, number>();
    const events = traceEvents.filter(({ ph }: { ph: string }) => ph === 'X');
    assert.equal(events.length, timeline.bars.line.length);
    for (const { tid, ts, dur } of events) {
      assert.ok(Math.round(ts * 1e3) >= (busyUntil.get(tid) ?? 0));
      busyUntil.set(tid, Math.round(ts * 1e3) + Math.round(dur * 1e3));
    }
  });
});
