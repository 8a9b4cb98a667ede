/** The rows that benchmarks report. `all.ts` collects and judges them; a file that runs alone prints them. */
import { appendFileSync } from 'node:fs';

export type Unit = 's' | 'ms' | 'µs' | 'MB' | '%' | 'times';

/** A cost, so lower values are better. All numbers are in `unit`. */
export interface Row {
  readonly name: string;
  readonly value: number;
  readonly unit: Unit;
  /** Other programs for the same work, by name; `undefined` for one that is not installed. */
  readonly peers?: Readonly<Record<string, number | undefined>>;
  /** What people should have to wait at most. A missed goal is listed, but is no failure. */
  readonly goal?: number;
  /** For a value that does not depend on the machine. It replaces the comparison with the previous release. */
  readonly limit?: number;
  readonly remark?: string;
}

/** Names the file to which each row is appended, as a line of JSON. */
export const ROWS_VARIABLE = 'SYNCLINE_BENCH_ROWS';

export function report(name: string, value: number, unit: Unit, more: Omit<Row, 'name' | 'value' | 'unit'> = {}): void {
  if (!Number.isFinite(value)) throw new Error(`expected a measurement for ${name}, found ${value}`);
  const row: Row = { name, value, unit, ...more };
  const file = process.env[ROWS_VARIABLE];
  if (file) appendFileSync(file, `${JSON.stringify(row)}\n`);
  else console.log(lineOf(row));
}

/** Reports a time in s and a peak memory as two rows. */
export function reportCost(
  name: string,
  { seconds, megabytes }: { readonly seconds: number; readonly megabytes: number },
  more?: Parameters<typeof report>[3],
): void {
  report(name, seconds, 's', more);
  report(`${name}: memory`, megabytes, 'MB');
}

export const spell = (value: number, unit: Unit): string => `${Number(value.toPrecision(3))} ${unit}`;

export function lineOf({ name, value, unit, peers, goal, limit, remark }: Row): string {
  const others = Object.entries({ ...peers, goal, limit }).flatMap(([label, other]) =>
    other === undefined ? [] : [`${label} ${spell(other, unit)}`],
  );
  const details = [...others, ...(remark ? [remark] : [])].join('; ');
  return `${name.padEnd(64)}${spell(value, unit).padStart(11)}  ${details}`.trimEnd();
}
