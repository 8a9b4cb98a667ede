/** Compares an experiment with the one in stored results, however the addresses of their files are written. */
import type { AxisGroup, Experiment } from '../../api/plan.ts';
import type { HeaderRecord } from '../../api/run.ts';
import { rowsOf } from '../../base/expr/axis-values.ts';
import { kindsIn } from '../../base/expr/equal-calls.ts';
import { countPoints } from '../../base/expr/grid.ts';
import { sameContent } from '../../base/expr/same-value.ts';
import { withFileAddresses } from '../../base/files/file-addresses.ts';
import { decoded } from '../../base/files/relative-paths.ts';
import { equalRuns } from '../../operations/equal-runs.ts';
import { isBefore } from '../../report/notes/corrected-warnings.ts';
import { hasSamePoints } from '../../report/results/same-points.ts';

/** Plans of earlier releases do not tell `h100` from `h100(samples: 1)`. */
const FIRST_WITH_OMITTED = '0.13.0';

/**
 * `source` is the URL of the experiment's file, from which relative addresses start. `header` is that of the stored
 * results, if another release may have written them.
 */
export function hasStoredPoints(
  stored: Experiment,
  experiment: Experiment,
  source: string,
  header?: Pick<HeaderRecord, 'origin'>,
): boolean {
  const plain = (address: string): string =>
    decoded(URL.canParse(address, source) ? new URL(address, source).href : address).replace(
      /^file:\/\/\/[A-Z]:/,
      (drive) => drive.toLowerCase(),
    );
  const [before, now] = [stored, experiment].map((one) => withFileAddresses(one, plain));
  const hasOmitted = !header || !isBefore(header.origin?.syncline ?? '0', FIRST_WITH_OMITTED);
  return hasSamePoints(before, now, hasOmitted) || hasSamePoints(withCurrentLabels(before, now), now, hasOmitted);
}

/**
 * Up to version 0.7.0, different components of an axis could share a label. Such results are valid, unless runs were
 * copied between points.
 */
function withCurrentLabels(stored: Experiment, current: Experiment): Experiment {
  const axes = stored.axes.map((group, i) =>
    isRelabelled(group, current.axes[i]) ? { ...group, values: current.axes[i].values } : group,
  );
  if (axes.every((group, i) => group === stored.axes[i])) return stored;
  const firstRuns = Array.from({ length: countPoints(axes) }, (_, point) => point * stored.repeat);
  return equalRuns(stored, firstRuns).size > 0 ? stored : { ...stored, axes };
}

function isRelabelled(stored: AxisGroup, current: AxisGroup | undefined): boolean {
  if (!current || stored.searched || !sameContent(rowsOf(stored), rowsOf(current))) return false;
  const kinds = kindsIn(rowsOf(stored));
  return kinds.some((kind) => kinds.some((other) => other.label === kind.label && !sameContent(other, kind)));
}
