/** Examples with plugins are checked and run in a separate process, as for a user, and their claims hold. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createAnalyzer } from '../../language/analyze.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { RunRecord } from '../../runtime/api/run.ts';
import { catalogWith } from '../../runtime/host/plugins/catalog-with.ts';
import { readConfig } from '../../runtime/host/plugins/config.ts';
import type { PluginHost } from '../../runtime/host/plugins/plugin-host.ts';
import { startRun } from '../../runtime/host/process/start-run.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { withFaultsAsFindings } from '../../runtime/sdk/validation/faults-as-findings.ts';
import { bundle, hostFromBundles } from '../bundles.ts';

const FOLDER = 'examples/plugins';
const config = readConfig(path.resolve(FOLDER, 'syncline.config.json'));
const refs = config.plugins.map(({ ref }) => ref);

describe('examples with plugins', () => {
  let host: PluginHost;
  let catalog: Catalog;
  before(async () => {
    host = hostFromBundles();
    const plugins = await Promise.all(
      refs.map(async (ref) => {
        const { kinds, fault } = await host.open(ref);
        assert.equal(fault, undefined, ref.module);
        return { key: ref, kinds: (kinds ?? []).map(withFaultsAsFindings) };
      }),
    );
    const extended = catalogWith(builtinCatalog, plugins);
    assert.deepEqual(extended.clashes, []);
    catalog = extended.catalog;
  });
  after(() => host.dispose());

  it('have a valid configuration', () => assert.deepEqual(config.problems, []));

  for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.syncline'))) {
    it(`${file} has no errors, runs, and its claims hold`, async () => {
      const text = readFileSync(path.join(FOLDER, file), 'utf8');
      const { issues, planned } = await createAnalyzer(catalog)(text, `file:///${file}`);
      assert.deepEqual(
        issues.filter(({ severity }) => severity === 'error'),
        [],
      );
      assert.ok(planned);
      for (const experiment of planned.plan.experiments) {
        const records: RunRecord[] = [];
        await startRun(
          { plan: planned.plan, experiment: experiment.name, plugins: refs },
          { runnerPath: bundle('runner.cjs'), execArgv: [], onRecord: (record) => records.push(record) },
        );
        const report = createReport(experiment, records);
        assert.deepEqual(report.failures, []);
        assert.ok(report.rows.length > 0 && report.expectations.length > 0 && report.charts.length > 0);
        for (const { text: claim, passed, detail } of report.expectations) assert.ok(passed, `${claim} ${detail}`);
      }
    });
  }
});
