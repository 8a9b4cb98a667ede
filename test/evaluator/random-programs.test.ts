/** Compares the values of random programs with an evaluator that shares no code with the product. */
import assert from 'node:assert/strict';
import { observe } from '../equivalence/observe.ts';
import { seededStream } from '../seeded.ts';
import { bySize } from '../size.ts';
import { PLACES, randomProgram } from './programs.ts';

const PROGRAMS_PER_PLACE = bySize({ reduced: 2, complete: 4, exhaustive: 500 });

/** Times and norms have rounding errors. */
const rounded = (value: unknown): unknown => (typeof value === 'number' ? Number(value.toFixed(6)) : value);

describe('the independent evaluator', () => {
  for (const [name, place] of Object.entries(PLACES)) {
    for (let i = 0; i < PROGRAMS_PER_PLACE; i++) {
      it(`agrees with ${name} in program ${i}.`, async () => {
        const { main, imported, expected } = randomProgram(seededStream(`${name} ${i}`), place);
        const { errors, report } = await observe({ main, imported });
        const failures = report?.failures.map(({ message }) => message) ?? [];
        const found = [...errors, ...failures, ...(report?.rows.map(({ got }) => rounded(got)) ?? [])];
        const files = `${main}\n// other.syncline\n${imported}`;
        assert.deepEqual(found, expected.map(rounded), `expected ${expected}, found ${found}\n${files}`);
      });
    }
  }
});
