import assert from 'node:assert/strict';
import { analyze } from '../marks.ts';

describe('a variable of a body whose value has an error elsewhere', () => {
  for (const [body, training] of [
    ['optimizer own { state m = broken\n m = m + gradient\n x = x - m }', 'quadratic([1]) with own'],
    ['problem own { state w = zeros(broken)\n loss = sum(w) }', 'own with sgd(0.1)'],
    ['problem own { state v = zeros(2)\n let w = zeros(broken)\n loss = sum(transpose(w) @ v) }', 'own with sgd(0.1)'],
  ]) {
    it(`adds no message: ${body.replaceAll('\n', ' ')}`, async () => {
      const { issues } = await analyze(`let broken = nowhere\n${body}\nexperiment e { train ${training} for 1 steps }`);
      assert.deepEqual(
        issues.map(({ code }) => code),
        ['name/unknown'],
      );
    });
  }
});
