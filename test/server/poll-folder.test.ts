import { appendFileSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pollFolder } from '../../server/poll-folder.ts';
import { inFolder } from '../cli/call-cli.ts';
import { until } from '../vscode/harness/until.ts';

describe('a folder outside of the workspace', () => {
  it('is still watched after it was replaced', () =>
    inFolder({ 'traces/rank.json': '' }, async ({ path: root }) => {
      const [folder, next] = ['traces', 'next'].map((name) => path.join(root, name));
      let nChanges = 0;
      const stop = pollFolder(folder, 1, () => nChanges++);
      const writeUntil = (wanted: number) =>
        until('writes are reported', () => {
          appendFileSync(path.join(folder, 'rank.json'), ' ');
          return nChanges >= wanted;
        });
      await writeUntil(1);
      mkdirSync(next);
      writeFileSync(path.join(next, 'rank.json'), '');
      rmSync(folder, { recursive: true });
      renameSync(next, folder);
      // More reports than the replacement alone can cause.
      await writeUntil(nChanges + 5);
      stop();
    }));
});
