/** Axes of files, and of methods that use other axes, on the command line. */
import assert from 'node:assert/strict';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { inFolder } from './call-cli.ts';

const FILES = {
  'a.txt': '1 1:1\n-1 1:-2\n',
  'b.txt': '1 1:3\n-1 1:1\n',
  'e.syncline': `experiment e {
    train logisticRegression(fromLibsvm(path)) with method for 5 steps
    vary path = ["./a.txt", "./b.txt"]
    vary method = [sgd(lr), momentum(lr, beta)]
    vary lr = [0.1]
    vary beta = [0.5, 0.9]
    expect loss[method: momentum] < 9 where path == "./a.txt"
    expect loss < 9 where method == momentum
  }`,
};

describe('labelled axes', () => {
  it('name files by their path, and run what `--set` selects or adds', () =>
    inFolder(FILES, async ({ call }) => {
      const rowsWith = async (...flags: readonly string[]) => {
        const { code, stdout, stderr } = await call(['run', 'e.syncline', '--format', 'json', '--jobs', '2', ...flags]);
        assert.equal(code, 0, stderr);
        return ([JSON.parse(stdout)].flat()[0] as ExperimentReport).rows.map(({ path, method, loss }) => ({
          path,
          method,
          loss,
        }));
      };
      const all = await rowsWith();
      assert.deepEqual([all.length, new Set(all.map(({ loss }) => loss)).size, all[7].path], [8, 6, './b.txt']);
      assert.deepEqual(await rowsWith('--set', 'method=sgd', '--set', 'path="./b.txt"'), all.slice(4, 6));
      const [added] = await rowsWith('--set', 'method=adam(lr)');
      assert.ok(added.method === 'adam' && all.every(({ loss }) => loss !== added.loss));
    }));
});
