/** Follows the tutorial on networks and all-reduce algorithms. `manual-answers.test.ts` checks its answers. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inFolder } from './call-cli.ts';

const page = readFileSync('docs/tutorial/first-collective.md', 'utf8');
const typed = [...page.matchAll(/```syncline\n(.*?)```/gs)].map(([, block]) => block).join('\n');

describe('the tutorial on collectives', () => {
  it('has commands that succeed without a warning', () =>
    inFolder({ 'ring.syncline': typed }, async ({ call }) => {
      const commands = [...page.matchAll(/^syncline (.*?)(?: > .*)?$/gm)].map(([, line]) => line.split(' '));
      assert.equal(commands.length, 3);
      for (const words of commands) {
        const { code, stdout } = await call(words);
        assert.equal(code, 0, stdout);
        assert.doesNotMatch(stdout, /warning/);
      }
    }));

  it('quotes the message of its mistake, which marks the copy and prevents a run', () => {
    const [, right, wrong, message] = /change `(.*?)` to `(.*?)`.*?^> (.*?)$/ms.exec(page) ?? assert.fail();
    const line = typed.split('\n').findIndex((text) => text.includes('copy')) + 1;
    return inFolder({ 'ring.syncline': typed.replace(right, wrong) }, async ({ call }) => {
      const { stdout } = await call(['check', 'ring.syncline']);
      assert.ok(stdout.startsWith(`ring.syncline:${line}:`) && stdout.includes(message), stdout);
      assert.notEqual((await call(['run', 'ring.syncline', 'formula'])).code, 0);
    });
  });
});
