/** The code of the README works as it says, and the extension's page shows the same code. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inFolder } from './cli/call-cli.ts';
import { itLong } from './size.ts';

const readme = readFileSync('README.md', 'utf8');

const blocksOf = (page: string, language: string): readonly string[] =>
  [...page.matchAll(/```(\w+)\n(.*?)```/gs)].filter(([, name]) => name === language).map(([, , code]) => code);

describe('the README', () => {
  const files = { 'readme.syncline': blocksOf(readme, 'syncline').join('\n') };

  itLong('has blocks that work as one file, without a warning', () =>
    inFolder(files, async ({ call }) => {
      const { code, stdout, stderr } = await call(['test', 'readme.syncline']);
      assert.equal(code, 0, stdout + stderr);
      assert.doesNotMatch(stdout + stderr, /warning/);
    }),
  );

  for (const file of ['README.md', 'docs/tutorial/study.md']) {
    itLong(`has the answer and the explanation that the study of ${file} gives`, () => {
      const page = readFileSync(file, 'utf8');
      const [answer, explanation] = [...page.matchAll(/^> (.*)/gm)].map(([, quoted]) => quoted);
      return inFolder({ 'a.syncline': blocksOf(page, 'syncline').join('\n') }, async ({ call }) => {
        const study = ['a.syncline', 'study', '--format', 'json'];
        const report = JSON.parse((await call(['run', ...study])).stdout);
        assert.equal(report.answer.text.slice(0, answer.length), answer);
        const explained = JSON.parse((await call(['explain', ...study, '--point', '1', '--point', '2'])).stdout);
        assert.equal(explained.comparison.slice(0, explanation.length), explanation);
      });
    });
  }

  itLong('has a plugin that halves the learning rate', () => {
    const [plugin] = blocksOf(readme, 'ts');
    const text = `experiment e {
      train quadratic([1]) with sgd(0.1, schedule: halving(50)) for n steps
      vary n = [50, 51]
    }`;
    return inFolder({ 'halving.ts': plugin, 'a.syncline': text }, async ({ call }) => {
      const { stdout } = await call(['run', '--plugin', './halving.ts', 'a.syncline', '--format', 'json']);
      const [before, after] = JSON.parse(stdout).rows;
      // A step multiplies this loss by (1 - lr)^2.
      assert.ok(Math.abs(after.loss / before.loss - 0.95 ** 2) < 1e-12, `${after.loss} after ${before.loss}`);
    });
  });

  it("shares its first sentences and its experiments with the extension's page", () => {
    const page = readFileSync('docs/extension-page.md', 'utf8');
    assert.equal(page.split('\n')[2], readme.split('\n')[2]);
    assert.deepEqual(blocksOf(page, 'syncline'), blocksOf(readme, 'syncline'));
  });
});
