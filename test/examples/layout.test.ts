/** The format and line lengths of the examples. `test/cli/templates.test.ts` limits the lines of the templates. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { findFiles } from '../../cli/find-files.ts';
import { createSourceFormatter } from '../../language/editor/formatting/format-source.ts';
import { PAPERS } from '../gallery/papers/index.ts';

/** Characters that fit between the Explorer and the results in a window of 1440 pixels. */
const NARROW_LINE_LENGTH = 54;
const PAPER_LINE_LENGTH = 100;

const linesLongerThan = (limit: number, example: string): readonly string[] =>
  readFileSync(`examples/${example}.syncline`, 'utf8')
    .split(/\r?\n/)
    .filter((line) => line.length > limit);

describe('the examples', () => {
  it('pass `syncline format --check`, as do the templates', () => {
    const format = createSourceFormatter();
    const files = findFiles(['examples', 'templates'], '.');
    assert.ok(files.length > 0);
    const unformatted = files.filter((file) => {
      const text = readFileSync(file, 'utf8');
      return format(text) !== text;
    });
    assert.deepEqual(unformatted, [], `run \`syncline format ${unformatted.join(' ')}\``);
  });

  it('for new users fit beside the results', () => {
    for (const example of ['getting-started', 'time-to-loss'])
      assert.deepEqual(linesLongerThan(NARROW_LINE_LENGTH, example), []);
  });

  it(`of the gallery have lines of at most ${PAPER_LINE_LENGTH} characters`, () => {
    for (const { example } of PAPERS) assert.deepEqual(linesLongerThan(PAPER_LINE_LENGTH, example), []);
  });
});
