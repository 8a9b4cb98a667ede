/** The editor shows how long an unchanged experiment took, and scales the estimate of others. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { Range } from 'vscode-languageserver';
import { estimatedLabel } from '../../language/editor/hints/run-time-label.ts';
import { durationsFile, readDurations } from '../../runtime/host/cache/durations.ts';
import { inFolder } from '../cli/call-cli.ts';
import { experiment } from '../runtime/operations/sample-experiment.ts';
import { startProcessEditor } from './memory-editor.ts';

const TEXT = `optimizer plain(lr: positive) { x = x - lr * gradientAt(x) }
experiment e {
  train quadratic([1, 3]) with plain(lr) for 5 steps
  vary lr = [0.1, 0.2]
}`;

describe('the time after the title of an experiment', () => {
  it('is an estimate for this machine', () => {
    const labelAt = (factor: number): string | undefined =>
      estimatedLabel(experiment({}), 0.5, 1, { lastRunOf: () => undefined, factor: () => factor });
    assert.deepEqual([1, 4, 600].map(labelAt), [undefined, '~2 s', '~5 min']);
  });

  it('is measured as long as the experiment computes the same', () =>
    inFolder({ 'a.syncline': TEXT }, async (project) => {
      const folder = path.join(project.path, 'cache');
      await project.call(['run', 'a.syncline'], { store: { folder, limit: 1e9 } });
      writeFileSync(durationsFile(folder), JSON.stringify([{ ...readDurations(folder)[0], seconds: 6.14 }]));
      const editor = await startProcessEditor([], { SYNCLINE_CACHE: folder });
      const labelOf = async (text: string): Promise<string | undefined> => {
        await editor.open(text);
        const range = Range.create(0, 0, 9, 0);
        const hints = await editor.request<{ label: string }[]>('textDocument/inlayHint', { range });
        return hints.find(({ label }) => label.includes('last run'))?.label;
      };
      try {
        assert.equal(await labelOf(`// A comment.\n${TEXT}`), '▸ last run 6.1 s');
        assert.equal(await labelOf(TEXT.replace('- lr', '- 2 * lr')), undefined);
      } finally {
        editor.close();
      }
    }));
});
