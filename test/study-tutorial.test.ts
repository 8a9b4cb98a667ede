/** Follows the study tutorial through Explain and Apply, and compares the answers with its quotations. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { offerChanges } from '../driver/changes/offer-changes.ts';
import { offerTuning } from '../driver/changes/offer-tuning.ts';
import { createAnalyzer } from '../language/analyze.ts';
import { applyEdits } from '../language/syntax/source-tokens.ts';
import type { ExperimentReport } from '../runtime/api/report.ts';
import { createExpansion } from '../runtime/operations/expand.ts';
import { runExperiment } from '../runtime/operations/run-experiment.ts';
import { searchInThread } from '../runtime/operations/search/search-in-thread.ts';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';
import { createReport } from '../runtime/report/create-report.ts';
import { inFolder } from './cli/call-cli.ts';
import { plannedFile } from './examples/planned-file.ts';
import { shownAnswer, shownBlocksOf } from './examples/shown-answer.ts';
import { explainHere } from './runtime/operations/explain/sweep-here.ts';
import { itLong } from './size.ts';

const FEWER_BYTES = 2;
const services = { catalog: builtinCatalog, analyze: createAnalyzer(builtinCatalog) };

/** Explains a point of `study`, and returns the text after applying the listed learning rate. */
async function applyRate(text: string, point: number): Promise<string> {
  const { plan, places } = await plannedFile(text);
  const [experiment] = plan.experiments;
  const explanation = await explainHere(text, { experiment, point, places }, services);
  const { trainingId, ownSeeds } = explanation;
  const changes = explanation.changes.filter(({ label, list }) => label === '`lr: 7.5`' && list !== null);
  assert.equal(changes.length, 1);
  const axes = createExpansion(experiment).axesAt(point);
  const question = { uri: 'memory:/e.syncline', text, experiment: 'study', axes, trainingId, ownSeeds, changes };
  const [offer] = await offerChanges(question, services);
  assert.ok(offer.action === 'apply', offer.note);
  assert.match(offer.note, /`seeds`/);
  return applyEdits(text, offer.edits);
}

async function reportOf(text: string, name: string): Promise<ExperimentReport> {
  const { plan } = await plannedFile(text);
  const experiment = plan.experiments.find((one) => one.name === name) ?? assert.fail(name);
  return createReport(experiment, [
    ...(experiment.search ? searchInThread : runExperiment)(experiment, builtinCatalog),
  ]);
}

describe('the study tutorial', () => {
  const page = readFileSync('docs/tutorial/study.md', 'utf8');
  const typed = [...page.matchAll(/```syncline\n(.*?)```/gs)].map(([, block]) => block).join('\n');

  it('quotes the explanation that its command prints', () =>
    inFolder({ 'study.syncline': typed }, async ({ call }) => {
      const [, command, quoted] = /^syncline (explain .*?)$.*?^> (.*?)$/ms.exec(page) ?? assert.fail();
      const { stdout } = await call(command.split(' '));
      assert.equal(stdout.slice(0, quoted.length), quoted);
    }));

  itLong('quotes the edit of Apply, and the answers after it', async () => {
    const [, section] = page.split('## Apply a change');
    const [, written] = /writes `(.*?)`/.exec(section) ?? assert.fail(section);
    const [afterOne, afterTuning] = shownBlocksOf(section);

    const oneTuned = await applyRate(typed, FEWER_BYTES);
    assert.ok(oneTuned.includes(written), oneTuned);
    assert.equal(afterOne, shownAnswer(await reportOf(oneTuned, 'study')));

    const offer = await offerTuning({ uri: 'memory:/e.syncline', text: oneTuned, experiment: 'study' }, services);
    assert.equal(offer.experiment, 'studyTuned');
    assert.equal(afterTuning, shownAnswer(await reportOf(applyEdits(oneTuned, offer.edits), offer.experiment)));
  });

  it('repeats each method at its tuned rate', () => {
    const rates = [...page.matchAll(/^([a-z]+)([A-Z][a-z]+) \(lr = ([\d.]+)\) {2}/gm)];
    assert.equal(rates.length, 3);
    for (const [, first, second, rate] of rates)
      assert.match(typed, new RegExp(`"${first} ${second.toLowerCase()}", .*\\(lr: ${rate}[,)]`));
  });
});
