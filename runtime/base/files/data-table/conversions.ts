/** How the numbers of a column relate to those in the file. */
import type { TableColumn } from '../read-table.ts';
import { inBaseUnits, tableUnit } from '../table-units.ts';

/** The factor from the written numbers to base units; `undefined` if it differs between cells. */
export function conversionFactor({ unit, isPartOfName, cellUnits = [''] }: TableColumn): number | undefined {
  const ofHeader = isPartOfName ? undefined : unit;
  const [factor, ...others] = new Set(cellUnits.map((own) => inBaseUnits(1, own ? tableUnit(own) : ofHeader)));
  return others.length === 0 ? factor : undefined;
}

/** Such as `converted from min (times 60)`; `undefined` if the numbers are as written. */
export function conversionOf(column: TableColumn): string | undefined {
  const factor = conversionFactor(column);
  if (!column.numbers || factor === 1) return undefined;
  const { unit, cellUnits = [''] } = column;
  const ofHeader = unit && (unit.times === 1 ? unit.symbol : `${unit.times} ${unit.symbol}`);
  const units = new Set(cellUnits.flatMap((own) => own || ofHeader || []));
  return `converted from ${[...units].join(', ')} ${factor === undefined ? 'to base units' : `(times ${factor})`}`;
}
