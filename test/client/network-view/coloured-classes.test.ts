import assert from 'node:assert/strict';
import { colouredClasses } from '../../../client/network-view/coloured-classes.ts';
import { pictureOfTopology } from './picture-of-topology.ts';

describe('the colours of cables', () => {
  it('show link classes, unless this would hide a weak link', async () => {
    const torus = 'torus(4, 4, bandwidth: 1 GB/s)';
    const names = colouredClasses(await pictureOfTopology(torus)).map(({ name }) => name);
    assert.deepEqual(names.sort(), ['grid', 'wrap']);
    assert.deepEqual(colouredClasses(await pictureOfTopology(`weakLink(${torus}, from: 0, to: 1, speed: 50%)`)), []);
  });
});
