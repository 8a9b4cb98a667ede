import assert from 'node:assert/strict';
import { createIdleCollector } from '../../server/idle-gc.ts';

const MB = 1e6;

/** A process with a simulated heap and clock: 10 MB are in use, the rest is garbage. */
function byHand() {
  let heap = 10 * MB;
  let due: (() => void) | undefined;
  let nCollections = 0;
  const changed = createIdleCollector({
    heapBytes: () => heap,
    collect: () => {
      nCollections++;
      heap = 10 * MB;
    },
    later: (work) => {
      due = work;
      return () => {
        due = undefined;
      };
    },
  });
  return {
    change: (bytes: number) => {
      heap += bytes;
      changed();
    },
    rest: (nTimers = Number.POSITIVE_INFINITY) => {
      for (let work = due, n = 0; work && n < nTimers; work = due, n++) {
        due = undefined;
        work();
      }
    },
    nCollections: () => nCollections,
  };
}

describe('garbage collection of the language server', () => {
  it('runs when nothing was typed for some time', () => {
    const { change, rest, nCollections } = byHand();
    change(30 * MB);
    change(30 * MB);
    assert.equal(nCollections(), 0);
    rest();
    assert.equal(nCollections(), 3);
  });

  it('gives way to a key after each collection', () => {
    const { change, rest, nCollections } = byHand();
    change(30 * MB);
    rest(1);
    assert.equal(nCollections(), 1);
    change(0);
    rest();
    assert.equal(nCollections(), 4);
  });

  it('does not run if the heap has hardly grown', () => {
    const { change, rest, nCollections } = byHand();
    change(30 * MB);
    rest();
    change(1 * MB);
    rest();
    assert.equal(nCollections(), 3);
    change(9 * MB);
    rest();
    assert.equal(nCollections(), 6);
  });
});
