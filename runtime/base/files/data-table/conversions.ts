/** How the numbers of a column relate to those in the file. */
import type { TableColumn } from '../read-table.ts';
import { inBaseUnits, tableUnit } from '../table-units.ts';

/** The factor from the written numbers to base units; `undefined` if it differs between cells. */
export function conversionFactor({ unit, isPartOfName, cellUnits = [''] }: TableColumn): number | undefined {
  const ofHeader = isPartOfName ? undefined : unit;
  const [factor, ...others] = new Set(cellUnits.map((own) => inBaseUnits(1, own ? tableUnit(own) : ofHeader)));
  return others.length === 0 ? factor : undefined;
}
