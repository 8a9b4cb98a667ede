/** The audit finds each kind of violation. */
import assert from 'node:assert/strict';
import { type AuditedLink, type AuditedMessage, type AuditedRun, violationsOfPhysics } from './physics.ts';

const link: AuditedLink = { name: 'the cable', from: 'a', to: 'b', latency: 2, capacityUntil: (time) => time };

function message(sent: number, arrived: number, bytes: number): AuditedMessage {
  return { name: 'a message', sent, arrived, bytes, carried: new Map([[link, bytes]]), ends: ['a', 'b'], epoch: 0 };
}

function audit(messages: readonly AuditedMessage[], rest?: Partial<AuditedRun>): string {
  const bytesSent = messages.reduce((sum, { bytes }) => sum + bytes, 0);
  return violationsOfPhysics({ messages, uses: [], bytesSent, ...rest }).join('\n');
}

describe('the audit of messages', () => {
  it('accepts a message that pauses for another one', () =>
    assert.equal(audit([message(0, 12, 7), message(2, 7, 3)]), ''));

  it('finds a short overload in a mostly idle run', () =>
    assert.match(audit([message(0, 100, 1), message(50, 57, 5), message(51, 58, 5)]), /^the cable exceeds/));

  it('finds a message that is faster than its latency', () => assert.match(audit([message(0, 1.5, 1)]), /latency/));

  it('finds a value that is used too early', () => {
    const sent = message(0, 3, 1);
    assert.match(audit([sent], { uses: [{ worker: 1, at: 2.9, message: sent }] }), /^worker 1 uses/);
  });

  it('finds bytes that the metrics omit', () => assert.match(audit([message(0, 9, 2)], { bytesSent: 1 }), /bytesSent/));
});
