/** The traffic in an explanation, compared with the transfers on each topology of the catalog and on irregular ones. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createAnalyzer } from '../../../../language/analyze.ts';
import type { Cable, Explanation } from '../../../../runtime/api/explanation.ts';
import type { AllReduceSpec } from '../../../../runtime/api/run.ts';
import { writeSchedule } from '../../../../runtime/engines/written-schedule.ts';
import type { Winner } from '../../../../runtime/operations/collective/prepare-collective.ts';
import { createAllReduceRunner } from '../../../../runtime/operations/collective/run-all-reduce.ts';
import { createExpansion } from '../../../../runtime/operations/expand.ts';
import { explainPoint } from '../../../../runtime/operations/explain/explain-point.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { exampleFile } from '../../../language/example-file.ts';
import { IS_REDUCED, sampleGenerated } from '../../../size.ts';

const [DECLARATIONS] = readFileSync('test/references/explanations.syncline', 'utf8').split('\nexperiment ');
const OF_CATALOG = builtinCatalog.kinds
  .filter(({ category }) => category === 'topology')
  .map(({ examples }) => examples[0]);
const NETWORKS = IS_REDUCED
  ? ['kite']
  : ['kite', 'loop', 'uplink', 'bundle', ...sampleGenerated(OF_CATALOG, { reduced: 2, complete: 2 })];

const analyze = createAnalyzer(builtinCatalog, async (uri) => exampleFile(uri.split('/').at(-1) ?? ''));

async function simulated(line: string) {
  const { planned, issues } = await analyze(
    `${DECLARATIONS}\nexperiment e {\n${line}\nfidelity flow\n}\n`,
    'file:///e.syncline',
  );
  assert.ok(planned, JSON.stringify(issues));
  const spec = createExpansion(planned.plan.experiments[0]).specAt(0, 0) as AllReduceSpec;
  const winners: Winner[] = [];
  createAllReduceRunner(builtinCatalog)(spec, (winner) => winners.push(winner));
  return { spec, winner: winners[0] };
}

async function checkedExplanation(line: string): Promise<Explanation> {
  const { spec, winner } = await simulated(line);
  const found = explainPoint(builtinCatalog, spec);
  assert.ok(found.ok, JSON.stringify(found));
  const { explanation } = found.value;
  assertConsistent(explanation, winner);
  if (!winner.onFabric) assertTransfers(explanation, winner);
  return explanation;
}

const directionsOf = (cables: readonly Cable[]) =>
  cables.flatMap(({ links, vertices, bandwidth }) =>
    links.map((link, k) => ({ ...link, bandwidth, tail: vertices[k], head: vertices[1 - k] })),
  );

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

function assertClose(found: number, expected: number, what: string): void {
  assert.ok(Math.abs(found - expected) <= 1e-6 * Math.max(1, expected), `${what}: ${found} instead of ${expected}`);
}

function assertConsistent({ cables, idleLinks, limitingLinks, time }: Explanation, winner: Winner): void {
  const { from, to } = winner.onFabric?.cables ?? winner.collective.network;
  const directions = directionsOf(cables);
  assert.deepEqual(
    directions.flatMap(({ tail, head, lanes }) => Array(lanes).fill(`${tail} ${head}`)).sort(),
    Array.from(from, (tail, link) => `${tail} ${to[link]}`).sort(),
  );
  for (const { bytes, lanes, idleLanes, bandwidth, utilization } of directions) {
    assert.ok(lanes > 0 && utilization! <= 1 + 1e-9);
    assert.equal(idleLanes === lanes, bytes === 0);
    if (!winner.onFabric?.faults.length) assertClose(utilization!, bytes! / (lanes * bandwidth * time), 'utilization');
  }
  assert.equal(idleLinks?.length, sum(directions.map(({ idleLanes }) => idleLanes!)));
  assert.ok(limitingLinks.every(({ bytes }) => bytes! > 0));
}

/** Follows the path of each transfer, as the engines do. */
function assertTransfers({ cables, nSteps }: Explanation, { collective, candidate }: Winner): void {
  const runnable = collective.runnableOf(candidate);
  assert.ok(runnable.ok);
  const { schedule } = runnable.value;
  const { network, links } = collective.orderOf(candidate);
  const { transfers, pathOf } = writeSchedule(network, schedule);
  const { from, to } = collective.network;
  const missing = new Map<string, number>();
  const add = (key: string, bytes: number) => missing.set(key, (missing.get(key) ?? 0) + bytes);
  for (let t = 0; t < transfers.nTransfers; t++) {
    for (const link of Array.from(pathOf(t), (arranged) => links?.[arranged] ?? arranged))
      add(`${from[link]} to ${to[link]}`, (transfers.count[t] * collective.size) / schedule.nChunks);
  }
  for (const { tail, head, bytes } of directionsOf(cables)) add(`${tail} to ${head}`, -bytes!);
  for (const [key, bytes] of missing) assertClose(bytes, 0, key);
  assert.equal(nSteps, schedule.nSteps);
}

/** Whatever the routes are, a rank keeps what it receives minus what it sends, and a switch keeps nothing. */
function assertConserved({ cables }: Explanation, expected: readonly number[]): void {
  const kept = new Map<number, number>();
  for (const { tail, head, bytes } of directionsOf(cables)) {
    kept.set(tail, (kept.get(tail) ?? 0) - bytes!);
    kept.set(head, (kept.get(head) ?? 0) + bytes!);
  }
  const found = [...kept.values()].map(Math.round).filter((bytes) => bytes !== 0);
  assert.deepEqual(found.sort(), expected.toSorted());
}

describe('the traffic in an explanation', () => {
  for (const network of NETWORKS) {
    it(`follows from the transfers on ${network}`, async () => {
      const { winner } = await simulated(`sendrecv [(0, 1, 1 MB)] on ${network} using direct`);
      const { nRanks } = winner.collective.network.shape;
      const receivers = [...new Set([1, nRanks >> 1, nRanks - 1])];
      const messages = receivers.map((rank) => `(0, ${rank}, ${rank + 1} MB), (${rank}, 0, 1 MB)`);
      const explanation = await checkedExplanation(`sendrecv [${messages}] on ${network} using direct`);
      assertConserved(explanation, [-1e6 * sum(receivers), ...receivers.map((rank) => 1e6 * rank)]);
      if (nRanks <= 16) await checkedExplanation(`allreduce 1 MB on ${network} using ring`);
    });
  }
});
