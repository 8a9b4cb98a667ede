/** A topology that is too slow for a key press is checked in the thread of the language server. */
import assert from 'node:assert/strict';
import { until } from '../vscode/harness/until.ts';
import { startProcessEditor } from './memory-editor.ts';

describe('a slow topology', () => {
  it('has its error marked at the line, also inside another topology', async () => {
    const editor = await startProcessEditor([], {});
    try {
      await editor.open(`topology slow(k: count) {
  use ring(k, bandwidth: 1 GB/s) as part
  for i in 0 ..< 2_000_000 { }
  require k < 5 "too many"
}
experiment e { allreduce 1 MB on weakLink(slow(k), from: 0, to: 1) using ring vary k = [4, 5] }`);
      await until('there is a diagnostic', () => editor.diagnostics().length > 0);
      assert.deepEqual(
        editor.diagnostics().map(({ code, range }) => [code, range.start.line]),
        [['body/require', 3]],
      );
      assert.deepEqual(editor.errors, []);
    } finally {
      editor.close();
    }
  });
});
