/** Applies the leading change of each template, as the button does, and compares the number that the answer is about. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { offerChanges } from '../../driver/changes/offer-changes.ts';
import { applyEdits } from '../../language/syntax/source-tokens.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { createExpansion } from '../../runtime/operations/expand.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { explainHere } from '../runtime/operations/explain/sweep-here.ts';
import { IS_EXHAUSTIVE } from '../size.ts';
import { analyzerOf, run } from './project.ts';

const FILES = Object.fromEntries(
  readdirSync('templates', { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => [name, readFileSync(`templates/${name}`, 'utf8')]),
);
const TRAININGS = Object.keys(FILES).filter((name) => name.endsWith('.syncline') && /^\s*train /m.test(FILES[name]));
/** An explanation takes up to 40 runs, so only the exhaustive size has all templates. */
const QUICK = ['tune-optimizer.syncline'];

const uri = 'memory:/e.syncline';
const services = { catalog: builtinCatalog, analyze: analyzerOf(FILES) };

/** The leader's value under the first condition; lower is better. The level of an arrival moves with the runs. */
function answerOf({ comparison }: ExperimentReport, label?: string) {
  const criterion = comparison?.criteria.find(
    ({ form, quantity }) => form !== 'arrival' && (label ?? quantity.label) === quantity.label,
  );
  const leader = criterion?.conditions[0].ranking[0];
  if (!criterion || !leader) return undefined;
  return {
    label: criterion.quantity.label,
    point: leader.point ?? {},
    score: (criterion.better === 'lower' ? 1 : -1) * Number(leader.value),
  };
}

describe('the leading change of a template', () => {
  for (const name of IS_EXHAUSTIVE ? TRAININGS : QUICK) {
    it(`does not worsen the answer of ${name}`, async () => {
      const text = FILES[name];
      const { planned } = await services.analyze(text, uri);
      assert.ok(planned);
      let nApplied = 0;
      for (const [index, experiment] of planned.plan.experiments.entries()) {
        // A search gets no Apply.
        if (!isOperation('train', experiment.run) || experiment.search) continue;
        const before = answerOf(run(experiment).report);
        if (!before) continue;
        const { nPoints, axesAt } = createExpansion(experiment);
        const isLeader = (point: number): boolean =>
          Object.entries(axesAt(point)).every(([axis, value]) => before.point[axis] === value);
        const point = [...Array(nPoints).keys()].findIndex(isLeader);
        const { changes, leadingList, trainingId, ownSeeds } = await explainHere(
          text,
          { experiment, point, places: planned.places },
          services,
        );
        const leading = changes.find(({ list }) => list !== null && list === leadingList);
        if (!leading) continue;
        const question = {
          uri,
          text,
          experiment: experiment.name,
          axes: axesAt(point),
          trainingId,
          ownSeeds,
          changes: [leading],
        };
        const [offer] = await offerChanges(question, services);
        if (offer.action !== 'apply') continue;
        const edited = (await services.analyze(applyEdits(text, offer.edits), uri)).planned;
        const after = edited && answerOf(run(edited.plan.experiments[index]).report, before.label);
        assert.ok(
          after && after.score <= before.score,
          `${leading.label}: ${before.label} from ${before.score} to ${after?.score}`,
        );
        nApplied++;
      }
      assert.ok(nApplied > 0 || !QUICK.includes(name));
    });
  }
});
