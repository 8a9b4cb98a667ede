/** Random networks and failures for the reference clock, and the same scenarios as experiments. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Failures } from '../../../../runtime/api/clock.ts';
import type { Catalog } from '../../../../runtime/api/descriptor.ts';
import type { WorkersDescriptor } from '../../../../runtime/api/team.ts';
import { expand } from '../../../../runtime/operations/expand.ts';
import { createPointRunner } from '../../../../runtime/operations/run-point.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { workers } from '../../../../runtime/plugins/workers/workers.ts';
import { analyze, fullText } from '../../../language/marks.ts';
import { assertNear } from '../../bodies/methods/run-file.ts';
import { type Scenario, simulate } from './reference-clock.ts';
import type { ScriptedFailures } from './reference-failures.ts';
import type { Cables, Slowdown } from './reference-network.ts';

export const SEED = 7;

export function slowdownsOn(network: Cables['network']): fc.Arbitrary<Slowdown[]> {
  if (network === 'ring') return fc.constant([]);
  const cable = fc.integer({ min: 0, max: network === 'tree' ? 7 : 5 });
  const during = fc
    .tuple(fc.constantFrom(0, 53.3, 411.7, 1303.1), fc.constantFrom(97.9, 1009.3, 1e5))
    .map(([after, length]) => [after, after + length] as const);
  const permanent = fc.record({ cable, speed: fc.constantFrom(0.5, 0.25, 0.125) });
  const timed = fc.record({ cable, speed: fc.constantFrom(0, 0.25), during });
  return fc.array(fc.oneof(permanent, timed), { maxLength: 4 });
}

export const computeTimesOn = (network: Cables['network']): fc.Arbitrary<number[]> =>
  fc.constantFrom(10, 90, 700).chain((ms) => {
    const length = network === 'ring' ? 5 : 6;
    return fc.array(fc.constantFrom(ms, ms, 2 * ms, 3 * ms), { minLength: length, maxLength: length });
  });

export const restarts: fc.Arbitrary<ScriptedFailures> = fc.record({
  every: fc.constantFrom(41.37, 307.13, 1511.19),
  restart: fc.constantFrom(19, 2003),
});

export const rollbacks: fc.Arbitrary<ScriptedFailures> = fc.record({
  every: fc.constant(Infinity),
  restart: fc.constantFrom(19, 503),
  rollbacks: fc.record({
    at: fc.subarray([101.01, 617.03, 1201.07, 2903.09], { minLength: 1 }),
    interval: fc.constantFrom(1.01, 997.03, 1e7),
    saving: fc.constantFrom(0, 31),
  }),
});

function networkText({ network, slowdowns }: Cables, n: number): string {
  const call = { ring: `ring(${n}`, switch: `switched(${n}`, tree: 'leafSpine(2, 3, 1, spineBandwidth: 1 GB/s' }[
    network
  ];
  return slowdowns.reduce((inner, { cable, speed, during }) => {
    const to = network === 'switch' ? n : 6 + Math.floor(cable / 3);
    const slowed = `${inner}, from: ${cable}, to: ${to}, speed: ${speed}`;
    return during
      ? `linkFault(${slowed}, after: ${during[0]} ms, until: ${during[1]} ms)`
      : `weakLink(${slowed}, noticed: false)`;
  }, `${call}, bandwidth: 1 GB/s, latency: 0 s)`);
}

function scripted({ every, restart, rollbacks: script }: ScriptedFailures): Failures {
  const pending = [...(script?.at ?? [])];
  return {
    until: () => every / 1000,
    restart: restart / 1000,
    times: script && { state: {}, next: () => (pending.shift() ?? Infinity) / 1000 },
    checkpoints: script && { every: script.interval / 1000, storing: script.saving / 1000 },
  };
}

function catalogWith(failures: ScriptedFailures | undefined): Catalog {
  if (!failures) return builtinCatalog;
  const failing: WorkersDescriptor = {
    ...workers,
    pace: (...args) => ({ ...workers.pace?.(...args), failures: scripted(failures) }),
  };
  const find = (...[category, name]: Parameters<Catalog['find']>) =>
    category === 'workers' ? failing : builtinCatalog.find(category, name);
  return Object.create(builtinCatalog, { find: { value: find } });
}

/** `declaration` declares the optimizer `mine`, whose steps are the lines of the scenario. */
export async function assertAgrees(scenario: Scenario, declaration: string): Promise<void> {
  const { algorithm, computeTimes, size, steps, failures, backups } = scenario;
  const n = computeTimes.length;
  const times = computeTimes.map((ms) => `${ms} ms`).join(', ');
  const text = `compressor half { result = v  bits = 16 * dimension  addsUp = true }
${declaration}
experiment e {
  train quadratic([1, 1, 1, 1]) with mine
    across workers(${n}, computeTime: [${times}], gradient: ${size} MB${backups ? `, barrier: backupWorkers(${backups})` : ''})
    on ${networkText(scenario, n)} using ${algorithm} for ${steps} steps
}`;
  const { planned, issues } = await analyze(text);
  assert.deepEqual(issues.filter(({ severity }) => severity === 'error').map(fullText), []);
  const [{ spec }] = expand(planned!.plan.experiments[0]);
  const result = createPointRunner(catalogWith(failures))({ ...spec, seed: SEED });
  // A group without senders would set its weights to 0, so such a body is refused.
  fc.pre(result.ok || result.failure.code !== 'method/empty-round');
  assert.ok(result.ok, `${text}\n${JSON.stringify(result)}`);
  const expected = simulate(scenario);
  assertNear(1000 * result.metrics.wallClock!, expected.ms, `${text}\n${JSON.stringify(failures)}\nms`, 1e-9);
  assertNear(result.metrics.bytesSent! / 1e6, expected.MB, `${text}\nMB`, 1e-9);
}
