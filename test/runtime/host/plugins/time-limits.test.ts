import assert from 'node:assert/strict';
import path from 'node:path';
import { hostBeside } from '../../../../driver/create-environment.ts';
import { editorBudgets } from '../../../../runtime/host/plugins/time-limits.ts';
import { bundle } from '../../../bundles.ts';
import { inFolder } from '../../../cli/call-cli.ts';
import { itLong } from '../../../size.ts';

/** Its call takes longer than the editor allows, on any machine. */
const SLOW = `import { defineFunction, definePlugin } from 'syncline/plugin';
const apply = () => Number(Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1200) === 'timed-out');
export default definePlugin({ apiVersion: 1, functions: [defineFunction({ name: 'solve', doc: 'One.', params: [], gives: 'count', apply })] });`;

describe('the time limits of plugins', () => {
  it('are short in the editor, unless a test replaces them', () => {
    assert.deepEqual(editorBudgets({}), { start: 30_000, load: 5_000, call: 1_000 });
    assert.equal(editorBudgets({ SYNCLINE_EDITOR_PLUGIN_SECONDS: '300' }).call, 300_000);
  });

  itLong('let a command wait for a call that is too slow for the editor', () =>
    inFolder({ 'slow.mjs': SLOW, 'a.syncline': 'let one = solve()\n' }, async ({ call }) => {
      const host = hostBeside(path.dirname(bundle('cli.cjs')));
      const { code, stdout } = await call(['check', 'a.syncline', '--plugin', './slow.mjs'], {
        plugins: { refs: [], host },
      });
      host().dispose();
      assert.deepEqual([code, stdout], [0, '']);
    }),
  );
});
