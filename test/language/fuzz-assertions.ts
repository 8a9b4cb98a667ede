/**
 * What every answer for a randomly changed program must satisfy: no request throws an exception or takes longer than a
 * second, and every issue is within the text.
 */

import assert from 'node:assert/strict';
import type { Analysis } from '../../language/analyze.ts';
import { analyze } from './marks.ts';

export const SEED = 20_210_614;
const MAX_MILLISECONDS = 1_000;

/**
 * The time of day and the processor time of this process, in ms. Only the latter does not depend on other programs on
 * the machine.
 */
interface Moment {
  readonly clock: number;
  readonly cpu: number;
}
/** ms */
const BETWEEN_READINGS = 100;
let last: Moment = { clock: Number.NEGATIVE_INFINITY, cpu: 0 };

function cpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * The current time, or one up to 100 ms ago, because reading the processor time takes longer than parsing a short
 * program.
 */
export function recently(): Moment {
  const clock = performance.now();
  if (clock - last.clock > BETWEEN_READINGS) last = { clock, cpu: cpuTime() };
  return last;
}

export function assertQuick(what: string, start: Moment): void {
  if (performance.now() - start.clock < MAX_MILLISECONDS) return;
  const took = cpuTime() - start.cpu;
  assert.ok(took < MAX_MILLISECONDS, `${what} took ${took} ms`);
}

/** Performs one request, and fails if it takes longer than the limit. */
export async function timed<T>(what: string, work: () => Promise<T> | T): Promise<T> {
  const start = recently();
  const result = await work();
  assertQuick(what, start);
  return result;
}

function assertInside({ issues }: Analysis, text: string): void {
  const lines = text.split(/\r\n|\n|\r/);
  for (const { place: at, message } of issues) {
    const around = `${JSON.stringify(at)} of "${message}"`;
    assert.ok(at.startLine >= 0 && at.endLine < lines.length, around);
    assert.ok(
      at.startLine < at.endLine || (at.startLine === at.endLine && at.startCharacter <= at.endCharacter),
      around,
    );
    assert.ok(at.startCharacter >= 0 && at.startCharacter <= lines[at.startLine].length, around);
    assert.ok(at.endCharacter <= lines[at.endLine].length, around);
  }
}

/** Messages and hints are one lower-case sentence without a full stop. */
export function assertReadsWell({ issues }: Analysis): void {
  for (const { message, hint = 'none', code } of issues) {
    for (const text of [message, hint]) {
      assert.match(text, /^[a-z`]/, `${code}: ${text}`);
      assert.doesNotMatch(text, /\.$|[\r\n]|undefined|\[object|NaN/, `${code}: ${text}`);
    }
  }
}

/** For any text: no exception, an answer in time, every issue within the text, and a plan if there is no error. */
export async function assertAnswered(text: string, said: readonly string[]): Promise<Analysis> {
  const found = await timed('the check', () => analyze(text));
  const fault = found.issues.find(
    ({ code, message }) => code === 'check/fault' || message.includes('An error occurred'),
  );
  assert.equal(fault, undefined, 'a check has thrown');
  assert.deepEqual(said, []);
  assertInside(found, text);
  assert.equal(
    found.planned === undefined,
    found.issues.some(({ severity }) => severity === 'error'),
  );
  return found;
}

/**
 * Collects what is printed with `console.error` during the enclosing suite, because Langium catches the exceptions of
 * checks and prints them.
 */
export function captureConsoleErrors(): string[] {
  const said: string[] = [];
  const { error } = console;
  before(() => {
    console.error = (...args: unknown[]) => said.push(args.map(String).join(' '));
  });
  after(() => {
    console.error = error;
  });
  return said;
}
