import assert from 'node:assert/strict';
import { nodesOfHosts } from '../../../../runtime/networks/jobs/stated-hosts.ts';

describe('the nodes of a job on imported servers', () => {
  it('are groups only if their ranks are consecutive', () => {
    assert.deepEqual(nodesOfHosts([7, 7, 2, 2]), { groups: { size: 2 } });
    assert.deepEqual(nodesOfHosts([7, 2, 7, 2]), {
      groups: { size: 1 },
      partialNodes: {
        ranks: [
          [0, 2],
          [1, 3],
        ],
      },
    });
  });
});
