/** The audit finds each kind of needless wait. */
import assert from 'node:assert/strict';
import { type AuditedTransfer, startsWithoutReason, waitsOnFreeLinks } from './idleness.ts';

/** It is ready at 0, and runs on one link from `from` to `to`. */
function transfer(link: number, from: number, to: number, speed = 1, queuedUntil = 0): AuditedTransfer {
  const activities = [{ from, to, speed, shares: new Map([[link, speed]]) }];
  return { name: 'a message', ready: 0, end: to, activities, queuedUntil, linksAt: () => [link] };
}

const audit = (...transfers: readonly AuditedTransfer[]): string => waitsOnFreeLinks(transfers).join('\n');

describe('the audit of waits', () => {
  it('accepts messages that share a link, or wait for it', () =>
    assert.equal(audit(transfer(0, 0, 2, 0.5), transfer(0, 0, 2, 0.5), transfer(0, 2, 3)), ''));

  it('finds a message that waits for traffic on another link', () =>
    assert.match(audit(transfer(0, 0, 2), transfer(1, 2, 3)), /waits from 0 s until 2 s/));

  it('finds a message that leaves a part of its link unused', () =>
    assert.match(audit(transfer(0, 0, 2, 0.5), transfer(0, 0, 1, 0.5)), /waits from 1 s until 2 s/));

  it('accepts the queue of a communicator, and a broken link', () =>
    assert.equal(audit(transfer(0, 2, 3, 1, 2), { ...transfer(1, 2, 3), linksAt: () => undefined }), ''));

  it('finds a worker that waits for a message to another one', () => {
    const reasons = [1, 5].map((at, worker) => ({ worker, at }));
    assert.deepEqual(startsWithoutReason([{ name: 'worker 1', workers: [1], at: 5 }], reasons), []);
    assert.deepEqual(startsWithoutReason([{ name: 'worker 0', workers: [0], at: 5 }], reasons), [
      'worker 0 waits for nothing from 1 s until 5 s',
    ]);
  });
});
