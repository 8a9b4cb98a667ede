/**
 * Warns of long experiments whose estimate is too slow for a key press. Elaboration estimates all others
 * (`semantics/check-experiment.ts`).
 */
import { estimatedPart } from '../../runtime/api/plan.ts';
import { keyOf } from '../queries/keys.ts';
import { longRunWarning } from '../semantics/check-experiment.ts';
import { type Estimated, estimateSeconds, IN_BACKGROUND, quickEstimate } from '../semantics/estimates/estimate-time.ts';
import { type BackgroundCheck, portable } from './background-checks.ts';
import type { PortableWork } from './portable-work.ts';

/** s on one core; `null` if unknown. */
export const ESTIMATE: PortableWork<Estimated, number | null> = {
  name: 'estimate',
  *run(experiment, catalog) {
    yield;
    // A fault of a plugin ends the work, and is reported.
    const seconds = estimateSeconds(experiment, catalog, (fault) => {
      throw fault;
    });
    return seconds ?? null;
  },
};

export const checkRunTime: BackgroundCheck = function* ({ experiments }, catalog) {
  for (const { node, plan } of experiments) {
    if (quickEstimate(plan, catalog) !== IN_BACKGROUND) continue;
    const input = estimatedPart(plan);
    yield portable({
      key: `estimate ${keyOf(input)}`,
      operation: node,
      work: ESTIMATE,
      input,
      catalog,
      issuesOf: (seconds) => longRunWarning(node, plan, seconds ?? undefined),
    });
  }
};
