/**
 * Every example of the repository is checked and run completely: its claims hold, and its sentences equal their
 * reference. A reduced run makes the first run of each experiment in a few examples instead.
 */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import type { PlannedFile } from '../../runtime/api/plan.ts';
import { createExperimentRun } from '../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { assertReference } from '../references/assert-reference.ts';
import { reportsText } from '../references/report-text.ts';
import { IS_REDUCED } from '../size.ts';
import { analyzedExample } from './analyzed-example.ts';
import { assertClaims } from './assert-claims.ts';

const files = readdirSync('examples').filter((name) => name.endsWith('.syncline'));
const QUICK = ['getting-started', 'multitree', 'staleness'].map((name) => `${name}.syncline`);

function assertFirstRuns({ plan }: PlannedFile): void {
  for (const experiment of plan.experiments.filter(({ search }) => !search)) {
    const record = createExperimentRun(experiment, builtinCatalog).recordAt(0);
    assert.equal(record.type, 'summary', JSON.stringify(record));
  }
}

function assertReports(file: string, planned: PlannedFile): void {
  const reports = assertClaims(planned, builtinCatalog);
  for (const { charts } of reports) assert.ok(charts.length > 0);
  assertReference(`examples/${file.replace('.syncline', '')}`, reportsText(reports));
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
      else assertReports(file, planned);
    });
  }
});
