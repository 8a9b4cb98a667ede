/** The language server goes on whatever fails: a check, a build, a request, or a client that refuses what it is asked for. */
import assert from 'node:assert/strict';
import { OperationCancelled } from 'langium';
import { faultLog, type MaybeEditor } from '../../language/guarded-lock.ts';
import type { AnyDescriptor } from '../../runtime/api/descriptor.ts';
import { builtinCatalog, createCatalog } from '../../runtime/plugins/catalog.ts';
import { CAPABILITIES, startMemoryEditor } from './memory-editor.ts';

const broken = (): never => {
  throw new TypeError('x is not a function');
};
const catalog = createCatalog(
  builtinCatalog.kinds.map((kind) =>
    kind.name === 'torus'
      ? ({
          ...kind,
          check: broken,
          shape: broken,
          get summary() {
            return broken();
          },
        } as AnyDescriptor)
      : kind,
  ),
);
const TEXT = 'topology pod = torus(4, 4, bandwidth: 1 GB/s)\nlet a = torsu\n';

describe('the language server after an error', () => {
  it('writes it to the log once, and reports it at the declaration', async () => {
    const editor = await startMemoryEditor({ catalog });
    await editor.open(TEXT);
    for (const key of ' 1') {
      await editor.edit(TEXT.length, TEXT.length, key);
      assert.equal(await editor.request('textDocument/hover', { position: { line: 0, character: 16 } }), null);
      await editor.request('textDocument/codeAction', {
        range: { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } },
        context: { diagnostics: [] },
      });
    }
    const codes = editor.diagnostics().map(({ code }) => code);
    assert.ok(codes.includes('check/fault') && codes.includes('name/unknown'), codes.join());
    const [first, ...others] = editor.errors.sort();
    assert.match(first, /^a check failed: TypeError: x is not a function\n +at /);
    assert.equal(new Set([first, ...others]).size, others.length + 1);
    assert.ok(
      others.some((text) => text.startsWith('a request failed: TypeError')),
      others.join('\n'),
    );
    editor.close();
  });

  it('does not log a cancellation, which is a symbol', () => {
    const logged: string[] = [];
    const shared = { lsp: { Connection: { console: { error: (text: string) => logged.push(text) } } } };
    const log = faultLog(shared as unknown as MaybeEditor);
    assert.deepEqual([log('a request failed', OperationCancelled), log('a request failed', 'why')], [true, true]);
    assert.deepEqual(logged, ['a request failed: why']);
  });

  const without = { workspace: { configuration: true } };
  for (const [what, capabilities, refused] of [
    ['refuses to announce changes', CAPABILITIES, ['client/registerCapability']],
    ['sends no settings', CAPABILITIES, ['workspace/configuration']],
    ['has no dynamic registration', without, ['client/registerCapability']],
  ] as const) {
    it(`answers a client that ${what}`, async () => {
      const editor = await startMemoryEditor({ capabilities }, new Set<string>(refused));
      await editor.open('let a = 1 + 1\n');
      const range = { start: { line: 0, character: 0 }, end: { line: 1, character: 0 } };
      const hints = await editor.request<{ label: string }[]>('textDocument/inlayHint', { range });
      assert.deepEqual(
        hints.map(({ label }) => label),
        ['▸ 2'],
      );
      // Only a client that can do it is asked.
      assert.equal(editor.errors.length, capabilities === without ? 0 : 1, editor.errors.join('\n'));
      editor.close();
    });
  }
});

describe('a request right after the last key', () => {
  it('is answered from the newest text', async () => {
    const editor = await startMemoryEditor();
    const line = 'let a = [1, 2]\n';
    await editor.open(line.repeat(2));
    for (let n = 1; n < 20; n++) {
      const end = editor.text().length;
      await editor.edit(end, end, `let   b${n}=${n}\n`);
      const [edits, symbols, tokens] = await Promise.all([
        editor.request<{ range: { start: { line: number } } }[]>('textDocument/formatting', {
          options: { tabSize: 2, insertSpaces: true },
        }),
        editor.request<{ name: string }[]>('textDocument/documentSymbol'),
        editor.request<{ data: number[] }>('textDocument/semanticTokens/full'),
      ]);
      assert.equal(symbols.at(-1)?.name, `b${n}`);
      assert.ok(
        edits.some(({ range }) => range.start.line === n + 1),
        'the last line is formatted',
      );
      const lastLine = tokens.data.filter((_, i) => i % 5 === 0).reduce((sum, lines) => sum + lines, 0);
      assert.equal(lastLine, n + 1);
    }
    editor.close();
  });

  it('does not wait for a build that waits for it', async () => {
    const editor = await startMemoryEditor();
    await editor.open('experiment e {\n  allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring\n}\n');
    const answers: Promise<unknown>[] = [];
    for (let n = 0; n < 10; n++) {
      const uri = editor.uri();
      answers.push(editor.request('syncline/plan', { uri }));
      answers.push(editor.request('syncline/network', { uri, position: { line: 1, character: 24 } }));
      const end = editor.text().length;
      await editor.edit(end, end, `let b${n} = ${n}\n`);
    }
    const plans = (await Promise.all(answers)) as { readonly nErrors?: number }[];
    assert.equal(plans.at(-2)?.nErrors, 0);
    editor.close();
  });
});
