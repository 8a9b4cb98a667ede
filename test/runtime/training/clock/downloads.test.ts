import assert from 'node:assert/strict';
import { runLine } from './run-line.ts';

describe('a download from several parameter servers', () => {
  it('takes a shard from each, so its traffic does not depend on their number', async () => {
    const bytesAfter = async (steps: number): Promise<readonly number[]> => {
      const line = `between(1, 3) across team on star using parameterServer(rule) for ${steps} steps`;
      return (await runLine(line, [1, 2, 4])).map(({ metrics }) => Number(metrics.bytesSent));
    };
    const [first, second] = [await bytesAfter(1), await bytesAfter(2)];
    // The second step repeats the collective, after six workers have downloaded 1 GB each. Together, the workers on
    // the servers' ranks already have 1 GB of that.
    const downloads = second.map((bytes, k) => bytes - 2 * first[k]);
    assert.deepEqual(downloads, [5e9, 5e9, 5e9]);
  });
});
