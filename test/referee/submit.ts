/** Runs a study, and collects what the referee judges. Only this file calls the product. */
import { reportLatex } from '../../runtime/charts/files/summary-latex.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { overviewOf } from '../../runtime/report/overview/overview.ts';
import { reportOf, runOf } from '../runtime/report/report-of.ts';
import type { Submission } from './judge.ts';
import type { Study } from './studies.ts';

export async function submit(study: Study): Promise<Submission> {
  const { experiment, records } = await runOf(...study.lines);
  const report = createReport(experiment, records);
  const needsTrace = report.comparison?.criteria.some(({ form }) => form === 'arrival');
  return {
    study,
    report,
    latex: reportLatex(report),
    overview: overviewOf(report),
    records: needsTrace ? (await runOf(...study.lines, 'measure trace(every: 1)')).records : records,
    reversed: study.reversed && (await reportOf(...study.reversed)),
  };
}
