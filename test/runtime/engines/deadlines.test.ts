/** Deadlines come in order, also after most of them have left the heap. */
import assert from 'node:assert/strict';
import { Deadlines } from '../../../runtime/engines/fabric/deadlines.ts';

describe('deadlines', () => {
  it('stay in order across changes of most times', () => {
    const deadlines = new Deadlines();
    const times = Array.from({ length: 3000 }, (_, item) => (item * 7919) % 1009);
    for (const [item, time] of times.entries()) deadlines.set(item, time);
    deadlines.beginChanges(times.length / 2);
    for (let item = 0; item < times.length; item += 2) {
      times[item] = (item * 31) % 2003;
      deadlines.change(item, times[item]);
    }
    for (const time of times.toSorted((a, b) => a - b)) {
      assert.equal(deadlines.earliest(), time);
      assert.equal(times[deadlines.first()], time);
      deadlines.remove(deadlines.first());
    }
    assert.equal(deadlines.earliest(), Number.POSITIVE_INFINITY);
  });
});
