import assert from 'node:assert/strict';
import { withClientsBeside } from '../../../../runtime/networks/jobs/clients-beside.ts';
import { topology } from '../../plugins/topologies/topology.ts';

describe('the client 3 beside the server 0', () => {
  for (const [kind, way, vertices] of [
    ['switched', 'their switch', [3, 4, 2]],
    ['line', 'the server', [3, 0, 1, 2]],
    ['fullyConnected', 'a cable of its own', [3, 2]],
  ] as const) {
    it(`reaches rank 2 of \`${kind}\` through ${way}, in both directions`, () => {
      const { from, to, inheritedRoute } = withClientsBeside(topology(kind, { nodes: 3 }), [0]);
      for (const path of [vertices, vertices.toReversed()]) {
        const links = [...(inheritedRoute?.(path[0], path[path.length - 1]) ?? [])];
        assert.deepEqual(
          links.map((link) => from[link]),
          path.slice(0, -1),
        );
        assert.deepEqual(
          links.map((link) => to[link]),
          path.slice(1),
        );
      }
    });
  }
});
