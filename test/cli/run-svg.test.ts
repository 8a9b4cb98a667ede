import assert from 'node:assert/strict';
import { inFolder } from './call-cli.ts';

const SOURCE = `experiment e {
  allreduce 1 MB on ring(4, bandwidth: 1 GB/s) using ring
  chart network()
  chart network(color: load)
}`;

describe('syncline run --format svg', () => {
  it('prints one drawing with all charts, and writes a file for each', () =>
    inFolder({ 'a.syncline': SOURCE }, async ({ call }) => {
      const { stdout, stderr } = await call(['run', 'a.syncline', '--format', 'svg', '--out', 'out']);
      assert.deepEqual(stdout.match(/<\/?svg|>rank</g), ['<svg', '>rank<', '>rank<', '</svg']);
      assert.match(stderr, /e-1\.svg\n.*e-2\.svg\n/);
    }));
});
