/** Checks whether the aggregation tolerates the number of corrupted workers. */
import type { Finding } from '../../../api/issue.ts';
import type { Aggregation } from '../../../api/team.ts';
import { formatRounded } from '../../../base/index.ts';

/** A warning instead of an error, because experiments may show what happens beyond the breakdown point. */
export function checkBreakdown(
  { label, breakdown, hint }: Aggregation,
  nCorrupted: number,
  nWorkers: number,
): readonly Finding[] {
  if (nCorrupted === 0 || nCorrupted / nWorkers < breakdown) return [];
  const bears = breakdown === 0 ? 'no corrupted worker' : `a corrupted fraction below ${formatRounded(breakdown)}`;
  return [
    {
      code: 'robust/breakdown',
      severity: 'warning',
      message: `\`${label}\` tolerates ${bears}, found ${nCorrupted} of ${nWorkers} workers`,
      hint: hint ?? 'at or above its breakdown point, corrupted workers can change the result arbitrarily',
      param: 'corrupted',
      isBaseline: breakdown === 0,
    },
  ];
}

/** If the optimizer aggregates gradients itself, the aggregator of the workers is not used. */
export function checkIgnored(optimizer: string, aggregator: string): Finding {
  return {
    code: 'workers/ignored',
    message: `\`${optimizer}\` does its own aggregation, so \`${aggregator}\` would be ignored`,
    hint: `name the aggregator inside \`${optimizer}\``,
    param: 'aggregator',
  };
}
