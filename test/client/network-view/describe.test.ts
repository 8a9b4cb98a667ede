import assert from 'node:assert/strict';
import { describeVertex } from '../../../client/network-view/describe.ts';
import type { NetworkPicture } from '../../../runtime/api/network-picture.ts';

const picture: NetworkPicture = {
  ...{ title: 'pod', nRanks: 16, nSwitches: 2, nLinks: 36, ends: [], speedOf: [], speeds: [] },
};

describe('the text of a rank or switch', () => {
  it('has the number by which files refer to it', () => {
    assert.equal(describeVertex(picture, 3, 1), 'rank 3\n1 cable');
    assert.equal(describeVertex(picture, 17, 8), 'switch 1 (number 17)\n8 cables');
    const names = Array.from({ length: 18 }, (_, i) => `gpu${i}`);
    assert.equal(describeVertex({ ...picture, names }, 3, 1), 'gpu3 (rank 3)\n1 cable');
  });
});
