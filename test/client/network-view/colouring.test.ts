import assert from 'node:assert/strict';
import { colourValues, trafficScale, withColouring } from '../../../client/network-view/colouring.ts';
import type { NetworkPicture } from '../../../runtime/api/network-picture.ts';

/** The slow cable carries half as much as the fast one, and is busy for 1 s of 1.25 s. */
const PICTURE: NetworkPicture = {
  title: 'line',
  nRanks: 3,
  nSwitches: 0,
  nLinks: 3,
  ends: [0, 1, 1, 2],
  speedOf: [0, 1],
  speeds: [
    { forward: 8, back: 8, latency: 0 },
    { forward: 0, back: 1, latency: 0 },
  ],
  traffic: {
    algorithm: 'a',
    load: [2, 2, 0, 1],
    run: { experiment: 'e', point: '', engine: 'flow', size: 1, time: 1.25 },
  },
};

describe('the colours of cables', () => {
  it('show the utilization on a scale up to 100 %, or the data on request', () => {
    const coloured = withColouring(PICTURE, undefined);
    assert.deepEqual(colourValues(coloured), { values: [0.2, 0.8], full: 1 });
    assert.match(
      trafficScale(coloured)
        .ticks(5)
        .find(({ share }) => share === 1)!.label,
      /^100/,
    );
    assert.deepEqual(colourValues(withColouring(coloured, 'data')), { values: [2, 1], full: 2 });
  });
});
