/**
 * Every example of the repository is checked and run completely: its claims hold, and its sentences equal their
 * reference. A reduced run makes the first run of each experiment in a few examples instead. A complete run does so
 * for three quarters of the experiments in the longest reproductions of papers, which repeat a method with many seeds.
 */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import type { PlannedFile } from '../../runtime/api/plan.ts';
import { createExperimentRun } from '../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { assertReference, assertReferenceSection } from '../references/assert-reference.ts';
import { reportsText } from '../references/report-text.ts';
import { IS_EXHAUSTIVE, IS_REDUCED, sampleGenerated } from '../size.ts';
import { analyzedExample } from './analyzed-example.ts';
import { assertClaims } from './assert-claims.ts';

const files = readdirSync('examples').filter((name) => name.endsWith('.syncline'));
const QUICK = ['getting-started', 'multitree', 'staleness'].map((name) => `${name}.syncline`);
/** Each takes more than 12 CPU seconds. */
const LONGEST = [
  'async-momentum-pca',
  'bgmd',
  'equivariant-svgd',
  'feedback-alignment',
  'label-noise',
  'manifold-network',
  'optimized-random-features',
  'relu-teacher-student',
].map((name) => `${name}.syncline`);
const RUNS_ALL = IS_EXHAUSTIVE || process.argv.includes('--update-references');

const referenceOf = (file: string): string => `examples/${file.replace('.syncline', '')}`;

function assertFirstRuns({ plan }: PlannedFile): void {
  for (const experiment of plan.experiments.filter(({ search }) => !search)) {
    const record = createExperimentRun(experiment, builtinCatalog).recordAt(0);
    assert.equal(record.type, 'summary', JSON.stringify(record));
  }
}

function checkedReportsText(planned: PlannedFile): string {
  const reports = assertClaims(planned, builtinCatalog);
  for (const { charts } of reports) assert.ok(charts.length > 0);
  return reportsText(reports);
}

function assertSample(file: string, planned: PlannedFile): void {
  const sampled = sampleGenerated(planned.plan.experiments, { reduced: 4, complete: 4 });
  for (const experiment of planned.plan.experiments) {
    const alone = { ...planned, plan: { ...planned.plan, experiments: [experiment] } };
    if (sampled.includes(experiment))
      assertReferenceSection(referenceOf(file), experiment.name, checkedReportsText(alone));
    else assertFirstRuns(alone);
  }
}

describe('examples', () => {
  it('exist', () => assert.ok(files.includes('getting-started.syncline') && files.includes('multitree.syncline')));

  for (const file of IS_REDUCED ? QUICK : files) {
    it(`${file} has no errors, ${IS_REDUCED ? 'and its first points run' : 'runs, and its claims hold'}`, async () => {
      const { issues, planned } = await analyzedExample(file);
      // Examples that cause a warning on purpose allow it in a comment.
      assert.deepEqual(issues, []);
      assert.ok(planned);
      if (IS_REDUCED) assertFirstRuns(planned);
      else if (LONGEST.includes(file) && !RUNS_ALL) assertSample(file, planned);
      else assertReference(referenceOf(file), checkedReportsText(planned));
    });
  }
});
