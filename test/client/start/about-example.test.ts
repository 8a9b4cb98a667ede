import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { filesNamedIn, firstSentence } from '../../../client/start/about-example.ts';

const examples = readdirSync('examples').filter((name) => name.endsWith('.syncline'));
const textOf = (name: string) => readFileSync(`examples/${name}`, 'utf8');

describe('the summary of an example', () => {
  it('is the first sentence of its comment', () => {
    assert.equal(
      firstSentence('/**\n * One thing (Huang et al., ISCA 2021): more\n * of it. Another.\n */'),
      'One thing (Huang et al., ISCA 2021): more of it.',
    );
    assert.equal(firstSentence('// A machine from a file.\n\nlet x = 1'), 'A machine from a file.');
    assert.equal(firstSentence('// One thing,\n// and more. Another.\nlet x = 1'), 'One thing, and more.');
    assert.equal(firstSentence('let x = 1 // what'), '');
  });

  it('fits into a list, for every example', () => {
    for (const name of examples) {
      const sentence = firstSentence(textOf(name));
      assert.ok(sentence.length > 20 && sentence.length < 320, `${name}: ${sentence}`);
    }
  });

  it('lists the files that the example reads', () => {
    assert.deepEqual(filesNamedIn('fromFile("./a/b.txt") fromFile("./a/b.txt") "c" "./../d"'), ['a/b.txt']);
    for (const file of filesNamedIn(textOf('nccl-tests.syncline'))) assert.ok(existsSync(`examples/${file}`), file);
  });
});
