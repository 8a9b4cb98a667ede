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

  for (const [file, rival] of Object.entries({ 'README.md': '0', 'docs/tutorial/study.md': '2' })) {
    itLong(`has the answer and the explanation that the study of ${file} gives`, () => {
      const page = readFileSync(file, 'utf8');
      const [answer, explanation] = [...page.matchAll(/^> (.*)/gm)].map(([, quoted]) => quoted);
      return inFolder({ 'a.syncline': blocksOf(page, 'syncline').join('\n') }, async ({ call }) => {
        const study = ['a.syncline', 'study', '--format', 'json'];
        const report = JSON.parse((await call(['run', ...study])).stdout);
        assert.equal(report.answer.text.slice(0, answer.length), answer);
        const explained = JSON.parse((await call(['explain', ...study, '--point', '1', '--point', rival])).stdout);
        assert.equal(explained.comparison.slice(0, explanation.length), explanation);
      });
    });
  }

  it('names starting points that `syncline new` creates', () =>
    inFolder({}, async ({ call }) => {
      const names = [...readme.matchAll(/\[`([\w-]+)`\]\(templates/g)].map(([, name]) => name);
      assert.ok(names.length >= 11);
      for (const name of names) {
        const { code, stderr } = await call(['new', 'experiment', name]);
        assert.equal(code, 0, stderr);
      }
    }));

  it('has at most 130 lines and 972 words', () => {
    assert.ok(readme.trim().split('\n').length <= 130);
    assert.ok(readme.trim().split(/\s+/).length <= 972);
  });
  it("shares its first sentences and its experiments with the extension's page", () => {
    const page = readFileSync('docs/extension-page.md', 'utf8');
    assert.equal(page.split('\n')[2], readme.split('\n')[2]);
    assert.deepEqual(blocksOf(page, 'syncline'), blocksOf(readme, 'syncline'));
  });
});
