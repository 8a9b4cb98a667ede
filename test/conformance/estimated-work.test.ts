/**
 * Compares the work that optimizers estimate before a run with the counted work, because time estimates depend on it.
 */
import assert from 'node:assert/strict';
import { estimateSeconds } from '../../language/semantics/estimates/estimate-time.ts';
import type { OptimizerDescriptor } from '../../runtime/api/method.ts';
import type { Problem, ProblemDescriptor } from '../../runtime/api/problem.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { workers } from '../../runtime/plugins/workers/workers.ts';
import { examplesOf } from '../../runtime/sdk/testing/example-values.ts';
import { problemExamples } from '../../runtime/sdk/testing/optimizer-rules.ts';
import { bound } from '../../runtime/sdk/testing/with-defaults.ts';
import { startTraining } from '../../runtime/training/loop/start-training.ts';
import { fitFindings } from '../../runtime/training/methods/check-fit.ts';
import { createGraph } from '../../runtime/training/methods/gossip/graph-of.ts';
import { analyze } from '../language/marks.ts';
import { sample } from '../size.ts';

const optimizers = builtinCatalog.kinds.filter((kind): kind is OptimizerDescriptor => kind.category === 'optimizer');
const problems = problemExamples(
  builtinCatalog.kinds.filter((kind): kind is ProblemDescriptor => kind.category === 'problem'),
);

const PAIR = { shape: { nRanks: 2, nSwitches: 0, nLinks: 2 }, graph: createGraph(2, [[0, 1]]) };
const STEPS = 10;
const LARGE = 1e12;
/** Problems that are used to count the work of an optimizer. */
const ENOUGH = 3;
/** These solve directly, or compute gradients themselves. */
const WITHOUT_GRADIENTS = new Set(['manifoldNetwork', 'ebm', 'randomizedGossip', 'continuizedGossip']);

const isClose = (estimated: number, counted: number, factor: number): boolean =>
  estimated <= factor * counted && counted <= factor * estimated;

describe('estimated work', () => {
  for (const kind of sample(
    optimizers.filter(({ name }) => !WITHOUT_GRADIENTS.has(name)),
    4,
  )) {
    it(`has the number of gradients per step of ${kind.name}`, () => {
      let nCompared = 0;
      for (const setting of examplesOf(kind)) {
        const { talks, stepWork, compression } = kind.facts(setting.values as never);
        for (const problem of problems) {
          const facts = problem.kind.facts(problem.values as never);
          if (nCompared === ENOUGH || facts.dimension > 50 || facts.role === 'consensus') continue;
          let counted = 0;
          const build = (...given: Parameters<ProblemDescriptor['build']>): Problem => {
            const built = problem.kind.build(...given);
            const gradient: Problem['gradient'] = (...at) => {
              counted++;
              built.gradient(...at);
            };
            return { ...built, gradient };
          };
          const parts = {
            problem: { descriptor: { ...problem.kind, build }, values: problem.values, label: problem.label },
            optimizer: { descriptor: kind, values: setting.values, label: setting.label },
            ...(talks === 'neighbours' && PAIR),
            ...(compression && { workers: bound(workers, { count: 1 }) }),
          };
          if (fitFindings({ ...parts, reduces: false }).length > 0) continue;
          const { optimizerRun, nWorkers } = startTraining(parts, 1, 0);
          counted = 0;
          for (let step = 0; step < STEPS; step++) optimizerRun.step(step);
          // Methods that compute gradients themselves use other oracles.
          if (counted === 0 || (nWorkers > 1 && facts.sharedGradient)) continue;
          const estimated = stepWork ? stepWork(facts, nWorkers, LARGE) / LARGE : nWorkers;
          const label = `${setting.label} on ${problem.label}`;
          assert(isClose(estimated, counted / STEPS, 4), `${label}: ${estimated}, counted ${counted / STEPS}`);
          nCompared++;
        }
      }
      assert(nCompared > 0);
    });
  }

  for (const method of ['randomizedGossip', 'continuizedGossip']) {
    for (const network of sample(['ring(20', 'torus(8, 8', 'fullyConnected(16', 'hypercube(5', 'line(12'], 2)) {
      it(`has the steps of ${method} until an error, on ${network})`, async () => {
        const train = `train consensus with ${method} on ${network}, bandwidth: 1 GB/s)`;
        const secondsOf = async (stop: string) => {
          const { planned, issues } = await analyze(`experiment e {\n${train} ${stop}\n}`);
          assert(planned, JSON.stringify(issues));
          const [experiment] = planned.plan.experiments;
          return { experiment, seconds: estimateSeconds(experiment, builtinCatalog)! };
        };
        const { experiment, seconds } = await secondsOf('until relativeError <= 1e-6 within 10_000_000 steps');
        const record = [...runExperiment(experiment, builtinCatalog)].find(({ type }) => type === 'summary');
        assert(record?.type === 'summary');
        // The same run with a known end, measured at each step.
        const { seconds: counted } = await secondsOf(`until relativeError < 0 within ${record.metrics.steps} steps`);
        assert(isClose(seconds, counted, 10), `${seconds} s, counted ${counted} s`);
      });
    }
  }
});
