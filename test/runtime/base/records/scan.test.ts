import assert from 'node:assert/strict';
import { headerIn, recordHead } from '../../../../runtime/base/records/scan.ts';

describe('the scanner of records', () => {
  const header = (experiment: string) =>
    JSON.stringify({ type: 'header', format: 1, experiment, seed: 0, nPoints: 1, axes: [], metrics: [] });

  it('finds the header of one experiment among several headers, and skips half a line', () => {
    const text = [header('a'), '{"type":"summary"}', header('b'), '{"type":"header","exp'].join('\r\n');
    assert.deepEqual(
      ['b', 'c', undefined].map((name) => headerIn(text, name)?.experiment),
      ['b', undefined, 'a'],
    );
  });

  it('takes the id of a run from its record, and not from an axis', () => {
    const line = JSON.stringify({
      type: 'summary',
      experiment: 'id',
      point: 2,
      repeat: 1,
      id: 'ab',
      axes: { id: 'cd' },
    });
    assert.deepEqual(recordHead(line), { type: 'summary', point: 2, repeat: 1, id: 'ab' });
    assert.equal(recordHead('{"name":"x"}'), undefined);
  });
});
