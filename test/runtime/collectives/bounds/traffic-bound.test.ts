import assert from 'node:assert/strict';
import type { Schedule } from '../../../../runtime/api/schedule.ts';
import { trafficBound } from '../../../../runtime/collectives/bounds/traffic-bound.ts';
import { countTraffic } from '../../../../runtime/collectives/schedule/write-out.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { simulateFlow } from '../../../../runtime/engines/flow/simulate-flow.ts';
import { writeSchedule } from '../../../../runtime/engines/written-schedule.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { hasDefaults, withDefaults } from '../../../../runtime/sdk/testing/with-defaults.ts';
import { sample } from '../../../size.ts';
import { topology } from '../../plugins/topologies/topology.ts';

const SIZE = 2 ** 30;
const isNear = (found: number, expected: number): boolean => Math.abs(found / expected - 1) < 1e-5;
const algorithm = (name: string) => builtinCatalog.find('algorithm', name)!;

describe('the bound from the traffic of a schedule', () => {
  it('is 2 (n - 1) / (n B) for a ring on a switch', () => {
    const network = topology('switched', { nodes: 8, bandwidth: 1e10 });
    const ring = algorithm('ring');
    assert(isNear(trafficBound(network, ring.build(network, withDefaults(ring, {}))), 14 / 8 / 1e10));
  });

  it('counts what crosses between two nodes: 1 / B for `direct` on 8 NICs of a bandwidth B each', () => {
    const network = topology('superpod', { nodes: 2, bandwidth: 1e12, networkBandwidth: 1e10 });
    // In both halves, 8 x 8 pairs send a sixteenth each.
    assert(isNear(trafficBound(network, algorithm('direct').build(network, {})), 8 / 8e10));
  });

  it('leaves the counts of the schedule, unless it has stopped early', () => {
    const network = topology('switched', { nodes: 2, bandwidth: 1e10 });
    for (const [perStep, expected] of [
      [5, 3],
      [2 ** 20, 2 + 3],
    ]) {
      let nEmitted = 0;
      const emit: Schedule['emit'] = (_step, out) => {
        nEmitted++;
        for (let i = 0; i < perStep; i++) out.reduce(0, 0, 1, 2);
      };
      const schedule = { nRanks: 2, nChunks: 2, nSteps: 3, stepsPerPhase: 1, emit };
      trafficBound(network, schedule);
      assert.deepEqual(countTraffic(schedule), { nTransfers: 3 * perStep, nChunksSent: 6 * perStep });
      assert.equal(nEmitted, expected);
    }
  });

  it('is a number for transfers between ranks that do not exist', () => {
    const network = topology('switched', { nodes: 2, bandwidth: 1e10 });
    const emit: Schedule['emit'] = (_step, out) => out.copy(0, -1, 7, Number.NaN);
    assert.equal(trafficBound(network, { nRanks: 2, nChunks: 0, nSteps: 1, stepsPerPhase: 1, emit }), 0);
  });

  for (const [name, values] of sample(
    [
      ['h100', { nodes: 2 }],
      ['mi300x', { nodes: 2 }],
      ['mesh', { dims: [3, 3], bandwidth: 1e10 }],
      ['fatTree', { arity: 2, levels: 3, bandwidth: 1e10 }],
    ] as const,
    2,
  )) {
    it(`is at most the time of every algorithm on ${name}, in both engines`, () => {
      const machine = builtinCatalog.find('topology', name)!;
      const network = machine.build(withDefaults(machine, values));
      const kinds = builtinCatalog.kinds.filter((kind) => kind.category === 'algorithm').filter(hasDefaults);
      const fitting = kinds.filter((kind) => kind.requires(network.shape, withDefaults(kind, {})).length === 0);
      assert(fitting.length >= 10);
      for (const kind of fitting) {
        const schedule = kind.build(network, withDefaults(kind, {}));
        const bound = SIZE * trafficBound(network, schedule);
        const runs = [
          simulateAnalytic(network, schedule, SIZE),
          simulateFlow(network, writeSchedule(network, schedule), SIZE),
        ];
        for (const { time } of runs) assert(bound > 0 && bound <= time, `${kind.name}: ${bound} s, ${time} s`);
      }
    });
  }
});
