/** The laws of `laws.ts` on random machines. `SYNCLINE_SEED` gives other machines. */
import assert from 'node:assert/strict';
import { seededStream } from '../../seeded.ts';
import { bySize } from '../../size.ts';
import { type Violation, violationsOn } from './laws.ts';
import { randomMachine, upTo } from './machine.ts';

const N_MACHINES = bySize({ reduced: 0, complete: 5, exhaustive: 100 });
const PER_TEST = 5;

describe('one machine has one time', () => {
  const violations: Violation[] = [];

  for (const batch of upTo(N_MACHINES / PER_TEST))
    it(`no time beats its bound, and no healthy cable is called slow, in batch ${batch}`, async () => {
      for (const nth of upTo(PER_TEST)) {
        const random = seededStream(`machine ${batch} ${nth}`);
        violations.push(...(await violationsOn(randomMachine(random), random)));
      }
    });

  it('at most one violation in ten machines lacks a true note', () => {
    const silent = violations.filter(({ isExplained }) => !isExplained).map(({ description }) => description);
    const summary = `${violations.length} violations, ${silent.length} without a true note`;
    if (process.env.SYNCLINE_SEED) console.log([summary, ...silent].join('\n'));
    assert.ok(silent.length <= Math.ceil(N_MACHINES / 10), [summary, ...silent].join('\n'));
  });
});
