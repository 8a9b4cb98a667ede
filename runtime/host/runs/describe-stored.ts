/** Derives from the records of a run what versions up to 0.6.0 have not stored with it: its settings and outcomes. */
import { decodeRecords } from '../../base/records/decode.ts';
import { headerIn } from '../../base/records/scan.ts';
import { createReport } from '../../report/create-report.ts';
import { experimentOf } from '../records/read-results.ts';
import { orProblem } from '../records/report-answer.ts';
import type { PastRun, RunSummary } from './past-run.ts';
import { summaryOf } from './run-summary.ts';
import { settingsOfPlan } from './settings/settings-of-plan.ts';

export type StoredDescription = Partial<RunSummary> & Required<Pick<PastRun, 'settings'>>;

/** Needs only the header. Empty if it has no plan that this version reads. */
export function storedSettings(records: string): StoredDescription['settings'] {
  const header = headerIn(records);
  const found = header && experimentOf(header);
  return found ? settingsOfPlan(found.experiment, header.seed) : [];
}

export function describeStored(records: string): StoredDescription {
  const header = headerIn(records);
  const found = header && experimentOf(header);
  if (!found) return { settings: [] };
  const summary = orProblem(() => summaryOf(createReport(found.experiment, decodeRecords(records))));
  const settings = settingsOfPlan(found.experiment, header.seed);
  // The records of a quick run do not say how many seeds its claims need.
  const { claims, ...others } = 'problem' in summary ? { claims: undefined } : summary;
  return { ...others, ...(claims && !header.origin?.quick && { claims }), settings };
}
