import assert from 'node:assert/strict';
import type { Network } from '../../../../runtime/api/network.ts';
import { createRouter } from '../../../../runtime/networks/routing/routing.ts';
import { createScheduleCache } from '../../../../runtime/operations/collective/schedule-cache.ts';
import { buildTopology } from '../../collectives/schedule/built.ts';

const torus = (side: number, bandwidth: number): Network =>
  buildTopology('torus', { dims: [side, side], bandwidth, latency: 1e-7 });

describe('the cache of schedules that do not depend on speeds', () => {
  it('builds once for networks that differ only in their speeds', () => {
    let nMade = 0;
    const made = createScheduleCache<number>(() => true);
    const make = ({ from }: Network): number => from.length + nMade++;
    const first = made.get('a', torus(3, 1e9), make);
    assert.equal(made.get('a', torus(3, 2e9), make), first);
    assert.notEqual(made.get('b', torus(3, 2e9), make), first);
    assert.notEqual(made.get('a', torus(4, 2e9), make), first);
    assert.equal(nMade, 3);
  });

  it('builds once if the schedule takes shortest paths', () => {
    const made = createScheduleCache<Int32Array>(() => true);
    const star = (bandwidth: number): Network => buildTopology('switched', { nodes: 4, bandwidth, latency: 1e-7 });
    const make = (network: Network): Int32Array => createRouter(network)(0, 3);
    assert.equal(made.get('a', star(1e9), make), made.get('a', star(2e9), make));
  });

  it('builds for each of them if the schedule has read a speed, also later', () => {
    const made = createScheduleCache<() => number>(() => true);
    const make = (network: Network) => (): number => network.bandwidth[0];
    const first = made.get('a', torus(3, 1e9), make);
    assert.equal(first(), 1e9);
    assert.equal(made.get('a', torus(3, 2e9), make)(), 2e9);
  });
});
