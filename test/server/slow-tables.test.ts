/** Values that are too slow for a key press are computed in the thread of the language server. */
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { until } from '../vscode/harness/until.ts';
import { type MemoryEditor, startProcessEditor } from './memory-editor.ts';

/** `fib(24)` is 46,368. It exceeds the budget for a key press, but not the budget of the checker. */
const TEXT = `fn fib(k: count) = if k < 2 then k else fib(k - 1) + fib(k - 2)
let first = fib(24)
let second = fib(first - 46_344) + 1
let endless = fib(50)
fn failing(k: count) {
  require fib(k) < 0 "negative"
  return k
}
let failed = failing(24)
topology exact(k: count) {
  use ring(4, bandwidth: 1 GB/s) as part
  require k == 46_369 "another value"
}
fn chosen(k: count) = exact(fib(k) + 1)
experiment e { allreduce 1 MB on exact(second) using ring }
experiment f { allreduce 1 MB on chosen(24) using ring }
`;

async function expectErrors(editor: MemoryEditor, expected: readonly string[]): Promise<void> {
  const found = (): string[] =>
    editor
      .diagnostics()
      .filter(({ severity }) => severity === 1)
      .toSorted((a, b) => a.range.start.line - b.range.start.line)
      .map(({ code, range }) => `${range.start.line + 1}: ${code}`);
  // After the limit against hangs, the assertion shows the difference.
  await until('the expected errors', () => isDeepStrictEqual(found(), expected)).catch(() => {});
  assert.deepEqual(found(), expected);
}

describe('slow constants', () => {
  it('have their values and errors in the editor, also after an edit', async () => {
    const editor = await startProcessEditor([], {});
    try {
      await editor.open(TEXT);
      await expectErrors(editor, ['4: fn/too-slow', '6: body/require']);
      const digit = TEXT.indexOf('46_344') + 5;
      await editor.edit(digit, digit + 1, '3');
      await expectErrors(editor, ['4: fn/too-slow', '6: body/require', '12: body/require']);
      await editor.edit(digit, digit + 1, '4');
      await expectErrors(editor, ['4: fn/too-slow', '6: body/require']);
      assert.deepEqual(editor.errors, []);
    } finally {
      editor.close();
    }
  });
});
