/** A server that is behind checks the newest text, and not every version before it. */
import assert from 'node:assert/strict';
import { until } from '../vscode/harness/until.ts';
import { startMemoryEditor } from './memory-editor.ts';

describe('changes that are queued in the server', () => {
  for (const hasRequests of [false, true])
    it(`are checked together${hasRequests ? ', also with requests between them' : ''}`, async () => {
      const editor = await startMemoryEditor();
      const shows = (name: string) =>
        until(`an error names ${name}`, () => editor.diagnostics().some(({ message }) => `${message}`.includes(name)));
      try {
        await editor.open('let a = unknown');
        await shows('`unknown`');
        const nBefore = editor.nPublished();
        // Nothing is awaited between the keys, so all of them are sent before the server reads the first.
        const sent = [...'abcdefghijklmnopqrst'].flatMap((key) => [
          editor.edit(editor.text().length, editor.text().length, key),
          hasRequests && editor.request('textDocument/semanticTokens/full'),
        ]);
        await Promise.all(sent);
        await shows('`unknownabcdefghijklmnopqrst`');
        assert.equal(editor.nPublished() - nBefore, 1);
        assert.deepEqual(editor.errors, []);
      } finally {
        editor.close();
      }
    });
});
