/** The list of background checks; see `background-checks.ts`. */

import type { BackgroundCheck } from './background-checks.ts';
import { checkChunkSizes } from './chunk-sizes.ts';
import { proveDeclaredAlgorithms } from './declared-algorithms.ts';
import { checkFitOnGraph } from './fit-on-graph.ts';
import { checkLinkClasses } from './link-classes.ts';
import { proveAlgorithms } from './prove-algorithms.ts';
import { checkReplacedAlgorithms } from './replaced-algorithms.ts';
import { checkRunTime } from './run-time.ts';
import { runSlowChecks } from './slow-checks.ts';
import { checkSlowTopologies } from './slow-topologies.ts';

export const BACKGROUND_CHECKS: readonly BackgroundCheck[] = [
  runSlowChecks,
  checkSlowTopologies,
  checkRunTime,
  proveAlgorithms,
  proveDeclaredAlgorithms,
  checkChunkSizes,
  checkFitOnGraph,
  checkLinkClasses,
  checkReplacedAlgorithms,
];
