/** Every code block of the pages about the language is a complete file: it is checked and run, and its claims hold. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createAnalyzer } from '../../language/analyze.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { sample } from '../size.ts';

const analyze = createAnalyzer(builtinCatalog);

for (const file of ['docs/reference/language.md', 'docs/reference/guide-for-models.md']) {
  const page = readFileSync(file, 'utf8');
  const blocks = [...page.matchAll(/^```syncline\n([\s\S]*?)^```/gm)].map(([, text], k) => ({
    text,
    name: `block ${k + 1}, line ${page.slice(0, page.indexOf(text)).split('\n').length}`,
  }));

  describe(file, () => {
    it('contains code blocks', () => assert.ok(blocks.length >= 6));

    for (const { text, name } of sample(blocks, 5)) {
      it(`${name}: has no mistake, runs, and keeps its claims`, async () => {
        const { issues, planned } = await analyze(text, 'file:///page.syncline');
        assert.deepEqual(issues, []);
        for (const experiment of planned!.plan.experiments) {
          const report = createReport(experiment, [...runExperiment(experiment, builtinCatalog)]);
          assert.deepEqual(report.failures, []);
          for (const { text: claim, passed, measured } of report.expectations) {
            assert.ok(passed, `${claim}: measured ${measured}`);
          }
        }
      });
    }
  });
}

it('the guide for language models has about two thousand words', () => {
  const nWords = readFileSync('docs/reference/guide-for-models.md', 'utf8').split(/\s+/).length;
  assert.ok(nWords > 1_200 && nWords < 2_400, `${nWords} words`);
});
