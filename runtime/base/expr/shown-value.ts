/** Readers see a list on an axis by the name under which it was written. Rows and records keep its items. */
import type { ReportColumn } from '../../api/report.ts';

/** Any other value is returned as it is. */
export const shownValue = <T>(value: T, { valueNames }: Pick<ReportColumn, 'valueNames'>): T | string =>
  typeof value === 'string' && valueNames && Object.hasOwn(valueNames, value) ? valueNames[value] : value;
