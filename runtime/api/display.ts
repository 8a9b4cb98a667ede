/** How tables, charts and sentences show a metric or column without a unit. Records always hold the plain value. */

export const DISPLAYS = ['percent', 'dollars', 'number'] as const;
export type Display = (typeof DISPLAYS)[number];

const SHARE = /^(utilization|efficiency)$|(Utilization|Share)$/;
const DOLLARS = /^dollars|Dollars$/;

/** The default for a metric whose record states no display, as in `measure` lines, plugins and stored plans. */
export const displayByName = (name: string): Display =>
  SHARE.test(name) ? 'percent' : DOLLARS.test(name) ? 'dollars' : 'number';
