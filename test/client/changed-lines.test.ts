import assert from 'node:assert/strict';
import { changedLines } from '../../runtime/host/runs/changed-lines.ts';

const changed = (before: string, after: string) =>
  changedLines(before, after)?.map(({ isNew, text }) => `${isNew ? '+' : '-'} ${text}`);

describe('the changed lines between two runs', () => {
  it('are those removed and added, in the order of the file', () => {
    const text = 'topology pod = ring(4)\nexperiment e {\n  vary size = [1 MiB]\n  vary alg = [ring]\n}\n';
    const edited = text.replace('ring(4)', 'ring(8)').replace('  vary alg', '  seed 1\n  vary alg');
    assert.deepEqual(changed(text, edited), ['- topology pod = ring(4)', '+ topology pod = ring(8)', '+ seed 1']);
    assert.deepEqual(changed(edited, text), ['- topology pod = ring(8)', '+ topology pod = ring(4)', '- seed 1']);
  });

  it('leave out spaces, blank lines and line ends', () => {
    assert.deepEqual(changed('let a = 1\nlet b = 2\n', '\r\nlet   a = 1\r\n\r\n  let b = 2'), []);
  });

  it('are unknown for long texts without common lines', () => {
    const text = (word: string) => Array.from({ length: 3_000 }, (_, i) => `let ${word}${i} = 1`).join('\n');
    assert.equal(changedLines(text('a'), text('b')), undefined);
    assert.deepEqual(changed(text('a'), `${text('a')}\nlet b = 1`), ['+ let b = 1']);
  });
});
