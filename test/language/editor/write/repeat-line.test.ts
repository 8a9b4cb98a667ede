import assert from 'node:assert/strict';
import { writeTo } from './write-to.ts';

const TRAIN = 'train quadratic([1]) with sgd(0.1) for 5 steps';
const written = (body: string): string => writeTo(`experiment e {${body}}`, 'e', { repeat: 5 });

describe('writing the number of seeds', () => {
  it('adds a line, also after a comment', () => {
    assert.equal(written(`\n  ${TRAIN} // short\n`), `experiment e {\n  ${TRAIN} // short\n  repeat 5\n}`);
  });

  it('replaces an existing line', () => {
    assert.equal(written(`\n  repeat 1\n  ${TRAIN}\n`), `experiment e {\n  repeat 5\n  ${TRAIN}\n}`);
  });
});
