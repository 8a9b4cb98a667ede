import assert from 'node:assert/strict';
import { unfitListedGroups } from '../../../../runtime/networks/jobs/listed-groups.ts';
import { topology } from '../../plugins/topologies/topology.ts';

describe('the groups after `across`', () => {
  const shape = { ...topology('ring', { nodes: 4 }).shape, nLinks: 4_000_000 };

  it('need a rank each', () => assert.match(String(unfitListedGroups([[0], []], shape)?.message), /an empty list/));

  it('copy at most ten million links', () => {
    assert.equal(unfitListedGroups([[0], [1]], shape), undefined);
    assert.match(String(unfitListedGroups([[0], [1], [2]], shape)?.message), /^at most 2 groups .* found 3$/);
  });
});
