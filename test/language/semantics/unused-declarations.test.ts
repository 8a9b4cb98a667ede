import assert from 'node:assert/strict';
import { startMemoryEditor } from '../../server/memory-editor.ts';
import { until } from '../../vscode/harness/until.ts';
import { afterFixAll } from '../fixes/fix-all.ts';
import { expectIssues } from '../marks.ts';

const EXPERIMENT = 'experiment e { train quadratic([1]) with sgd(0.1) for 9 steps }';

describe('a declaration that nothing uses', () => {
  it('gets a warning if it resembles a setting', () =>
    expectIssues(`
      let rate = 0.1
      topology slow = switched(4, bandwidth: 1 Gbps)
      schedule warmup = warmup(5)
               ^^^^^^ warning name/unused \`schedule: warmup\`
      let sparse = topK(1%)
          ^^^^^^ warning name/unused \`compressor: sparse\`
      workers team = workers(4)
              ^^^^ warning name/unused \`across team\`
      compressor spare = topK(5%) // allow name/unused
      ${EXPERIMENT}
    `));

  it('gets none in a library, or if a body or an axis uses it', async () => {
    await expectIssues('schedule decay = cosine(steps: 9)');
    await expectIssues(`
      schedule decay = cosine(steps: 9)
      schedule rise = warmup(3)
      optimizer own { x -= 0.1 * decay(step) * gradient }
      experiment e {
        train quadratic([1]) with m for 9 steps
        vary m = [own, sgd(0.1, schedule: rise)]
      }
    `);
  });

  it('is not deleted by a safe fix', async () => {
    assert.match(await afterFixAll(`decay = cosine(steps: 9)\n${EXPERIMENT}`), /^schedule decay = cosine/);
  });

  it('is greyed out, except while another file imports it', async () => {
    const capabilities = { textDocument: { publishDiagnostics: { tagSupport: { valueSet: [1] } } } };
    const editor = await startMemoryEditor({ capabilities });
    const marks = (): string =>
      editor
        .diagnostics()
        .map(({ severity, tags }) => `${severity} ${tags}`)
        .join();
    await editor.open(`let rate = 0.1\nschedule decay = cosine(steps: 9)\n${EXPERIMENT}`, 'file:///unused/a.syncline');
    await until('a hint and a warning', () => marks() === '4 1,2 1');
    const uri = 'file:///unused/b.syncline';
    const text = 'import { decay } from "./a.syncline"';
    await editor.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'syncline', version: 1, text } });
    await until('only the hint', () => marks() === '4 1');
    await editor.notify('textDocument/didChange', {
      textDocument: { uri, version: 2 },
      contentChanges: [{ text: '' }],
    });
    await until('both again', () => marks() === '4 1,2 1');
    editor.close();
  });
});
