/** The sockets of a table follow from its affinities, or else from its distances. */
import assert from 'node:assert/strict';
import { findSockets } from '../../../../runtime/networks/files/find-sockets.ts';
import { readTopoMatrix } from '../../../../runtime/networks/files/topo-matrix.ts';

/** In `rows`, `S` separates sockets, and a direct link hides all other distances. */
const socketsOf = (rows: readonly string[], ...affinities: string[][]): string | undefined =>
  findSockets(rows.length, (a, b) => rows[a][b] === 'S' || undefined, affinities)?.join('');

const RING = ['..S.', '...S', 'S...', '.S..'];

describe('findSockets', () => {
  it('separates any number of islands', () => assert.equal(socketsOf(['..SS', '..SS', 'SS.S', 'SSS.']), '0023'));

  it('finds two sockets with a direct link between them', () =>
    assert.equal(socketsOf(['..SS', '...S', 'S...', 'SS..']), '0011'));

  it('needs affinities if the distances are ambiguous', () => {
    assert.equal(socketsOf(RING), undefined);
    assert.equal(socketsOf(RING, [...'abba']), 'abba');
  });

  it('ignores affinities that contradict the distances', () =>
    assert.equal(socketsOf(['..S', '..S', 'SS.'], [...'aaa']), '002'));

  it('gets the affinities of a table, also without separators', () =>
    assert.deepEqual(readTopoMatrix('GPU0 X SYS0-7 0N/A\nGPU1 SYS X 8-15 1 N/A').affinities, [
      ['0', '1'],
      ['0-7', '8-15'],
    ]));
});
