/** Adds the values of `measure particles` to a report. */
import type { Experiment } from '../../api/plan.ts';
import type { ExperimentReport } from '../../api/report.ts';
import type { RunRecord } from '../../api/run.ts';

export function withParticles(
  report: ExperimentReport,
  experiment: Experiment,
  records: readonly RunRecord[],
): ExperimentReport {
  if (!experiment.particles) return report;
  const own = records.filter((record) => record.experiment === experiment.name);
  const firstSeed = own.find((record) => record.type === 'header')?.seed ?? experiment.seed;
  const particles = own
    .filter((record) => record.type === 'summary')
    .sort((a, b) => a.point - b.point || a.repeat - b.repeat)
    .flatMap(({ axes, repeat, particles: kept, isFresh }) =>
      kept && !isFresh ? [{ axes: { ...axes, seed: firstSeed + repeat }, rows: kept.rows }] : [],
    );
  return { ...report, particles };
}
