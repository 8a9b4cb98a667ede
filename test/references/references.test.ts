/** Whole explanations and reports of the experiments in this folder. `examples.test.ts` checks the examples' reports. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { formatExplanation } from '../../cli/print/format-explanation.ts';
import { describePoints } from '../../driver/explain-points.ts';
import type { Explanation, RivalSet } from '../../runtime/api/explanation.ts';
import type { Experiment, PlannedFile } from '../../runtime/api/plan.ts';
import { linesOfTopologies, linkName } from '../../runtime/api/point-details.ts';
import { expand } from '../../runtime/operations/expand.ts';
import { explainPoint } from '../../runtime/operations/explain/explain-point.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { searchInThread } from '../../runtime/operations/search/search-in-thread.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { missingSets, withRivalSets } from '../../runtime/report/explanation/gap-reason.ts';
import { analyze } from '../language/marks.ts';
import { itLong } from '../size.ts';
import { assertReference } from './assert-reference.ts';
import { reportsText } from './report-text.ts';

const MAX_LISTED = 12;
const LONG = ['closedForm', 'slowReductions', 'enginesDisagree', 'outOfMemory'];

function describeReferences(subject: string, textOf: (experiment: Experiment, file: PlannedFile) => string): void {
  const source = readFileSync(`test/references/${subject}.syncline`, 'utf8');
  const names = [...source.matchAll(/^experiment (\w+)/gm)].map(([, name]) => name);
  describe(`whole ${subject}`, () => {
    let file: PlannedFile;
    before(async () => {
      const { planned, issues } = await analyze(source);
      assert.ok(planned, JSON.stringify(issues.filter(({ severity }) => severity === 'error')));
      file = planned;
    });
    for (const [index, name] of names.entries())
      (LONG.includes(name) ? itLong : it)(name, () =>
        assertReference(`${subject}/${name}`, textOf(file.plan.experiments[index], file)),
      );

    it('have no reference without an experiment', () => {
      assert.deepEqual(readdirSync(`test/references/${subject}`).sort(), names.map((name) => `${name}.txt`).sort());
    });
  });
}

function listed(items: readonly string[]): string {
  const rest = items.length > MAX_LISTED ? [`and ${items.length - MAX_LISTED} more`] : [];
  return [...items.slice(0, MAX_LISTED), ...rest].join(', ') || 'none';
}

/** What only the JSON format and the panel show. */
function furtherFields({ nSteps, nSimulations, lowerBound, limitingLinks, idleLinks }: Explanation): string {
  return [
    `steps: ${nSteps}, simulations: ${nSimulations}, lower bound: ${lowerBound?.toPrecision(4)} s`,
    `limiting links: ${listed(limitingLinks.map(linkName))}`,
    `idle links: ${idleLinks ? listed(idleLinks.map(linkName)) : 'unknown'}`,
  ].join('\n');
}

describeReferences('explanations', (experiment, { places }) => {
  const points = expand(experiment);
  const explainAt = (index: number, rivalSets?: readonly RivalSet[]): Explanation => {
    const { spec } = points[index];
    assert.ok(spec.sentence === 'allreduce');
    const details = explainPoint(builtinCatalog, spec, { lines: linesOfTopologies(places.bodies), rivalSets });
    assert.ok(details.ok, JSON.stringify(details));
    return details.value.explanation;
  };
  const alone = points.map(({ index }) => explainAt(index));
  const found = alone.map((own, index) => {
    const sets = alone.length === 2 ? missingSets(own, alone[1 - index]) : [];
    return sets.length > 0 ? withRivalSets(own, explainAt(index, sets)) : own;
  });
  const explained = describePoints(experiment, new Map(found.entries()));
  const printed = formatExplanation(explained, 'explanations.syncline');
  return `${[printed, ...explained.points.map(furtherFields)].join('\n\n')}\n`;
});

describeReferences('results', (experiment) => {
  const run = experiment.search ? searchInThread : runExperiment;
  return reportsText([createReport(experiment, [...run(experiment, builtinCatalog)])]);
});
