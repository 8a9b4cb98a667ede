/** LSP 3.17 allows snippets, Markdown and location links only if the client announces them. */
import assert from 'node:assert/strict';
import type { CompletionList, Hover, MarkupContent, SignatureHelp } from 'vscode-languageserver';
import { startMemoryEditor } from './memory-editor.ts';

const TEXT = 'let rate = 0.1\nexperiment e {\n  train quadratic([1]) with sgd(rate) for 2 steps\n}\n';
const FORMATS = ['markdown', 'plaintext'];
const RICH = {
  textDocument: {
    completion: { completionItem: { snippetSupport: true, documentationFormat: FORMATS } },
    hover: { contentFormat: FORMATS },
    signatureHelp: { signatureInformation: { documentationFormat: FORMATS } },
    definition: { linkSupport: true },
  },
};

async function answersFor(capabilities: object) {
  const editor = await startMemoryEditor({ capabilities });
  try {
    await editor.open(TEXT);
    const ask = <T>(method: string, offset: number): Promise<T> =>
      editor.request<T>(`textDocument/${method}`, { position: editor.positionAt(offset) });
    return {
      completions: [
        await ask<CompletionList>('completion', TEXT.length),
        await ask<CompletionList>('completion', TEXT.indexOf('quadratic')),
      ],
      hover: (await ask<Hover>('hover', TEXT.indexOf('sgd') + 1)).contents as MarkupContent,
      signature: await ask<SignatureHelp>('signatureHelp', TEXT.lastIndexOf('rate')),
      definition: await ask<object[]>('definition', TEXT.lastIndexOf('rate') + 1),
    };
  } finally {
    editor.close();
  }
}

describe('the answers of the server', () => {
  it('are plain for a client without capabilities, and rich for one with them', async () => {
    const [plain, rich] = [await answersFor({}), await answersFor(RICH)];
    for (const feature of [/"insertTextFormat":2/, /"newText":"[^"]*\$/, /"kind":"markdown"/, /targetUri/, /```/]) {
      assert.match(JSON.stringify(rich), feature);
      assert.doesNotMatch(JSON.stringify(plain), feature);
    }
    assert.match(plain.hover.value, /sgd\(/);
    assert.deepEqual(Object.keys(plain.definition[0]), ['uri', 'range']);
    const experiment = plain.completions[0].items.find(({ label }) => label === 'experiment');
    assert.match(String(experiment?.textEdit?.newText), /^experiment \w+.*\{\n[^{}]*\}$/);
  });
});
