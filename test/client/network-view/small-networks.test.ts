/** Small networks are drawn with every cable visible from end to end. */

import assert from 'node:assert/strict';
import { placeNetwork } from '../../../runtime/charts/network/layout/place-network.ts';
import type { Point } from '../../../runtime/charts/network/layout/points.ts';
import { nameSides } from '../../../runtime/charts/network/name-sides.ts';
import { pictureOfTopology } from './picture-of-topology.ts';

function distance([x, y]: Point, [ax, ay]: Point, [bx, by]: Point): number {
  const along = ((x - ax) * (bx - ax) + (y - ay) * (by - ay)) / ((bx - ax) ** 2 + (by - ay) ** 2);
  const share = Math.max(0, Math.min(1, along));
  return Math.hypot(x - ax - share * (bx - ax), y - ay - share * (by - ay));
}

describe('racks whose switches are linked', () => {
  for (const [nSwitches, size] of [
    [2, 4],
    [2, 12],
    [3, 8],
    [4, 2],
    [6, 3],
  ]) {
    it(`${nSwitches} of ${size} ranks have long cables, which no vertex or name covers`, () => {
      const nRanks = nSwitches * size;
      const down = Array.from({ length: nRanks }, (_, rank) => [rank, nRanks + Math.floor(rank / size)]);
      const across = Array.from({ length: nSwitches - 1 }, (_, s) => [nRanks + s, nRanks + s + 1]);
      const ends = [...down, ...across].flat();
      const points = placeNetwork({ nRanks, nSwitches, ends })!;
      const names = nameSides(points, ends, nRanks).map(
        ([x, y] = [0, 0], v): Point => [points[v][0] + 0.55 * x, points[v][1] + 0.55 * y],
      );
      for (const [a, b] of [...down, ...across]) {
        assert.ok(Math.hypot(points[a][0] - points[b][0], points[a][1] - points[b][1]) > 1.9);
        assert.ok(points.every((point, v) => v === a || v === b || distance(point, points[a], points[b]) > 0.6));
        assert.ok(names.slice(0, nRanks).every((name) => distance(name, points[a], points[b]) > 0.2));
        if (size === 4) assert.ok(names.every((name) => distance(name, points[a], points[b]) > 0.2));
      }
    });
  }
});

describe('grids', () => {
  it('have no rank on the row or column of a HyperX switch', async () => {
    for (const size of [1, 2, 3, 6]) {
      const picture = await pictureOfTopology(`hyperX(3, 3, bandwidth: 1 GB/s, ranksPerSwitch: ${size})`);
      const points = placeNetwork(picture)!;
      const switches = points.slice(picture.nRanks);
      for (const [x, y] of points.slice(0, picture.nRanks))
        assert.ok(switches.every(([u, v]) => Math.abs(u - x) > 0.3 && Math.abs(v - y) > 0.3));
    }
  });

  it('have no names on top of their cables', async () => {
    const picture = await pictureOfTopology('mesh(8, 8, bandwidth: 1 GB/s)');
    assert.deepEqual(nameSides(placeNetwork(picture)!, picture.ends, 64), Array(64).fill(undefined));
  });
});
