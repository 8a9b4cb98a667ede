/** The algorithms of `examples/own-collectives.syncline`, and a reduce and a send. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { PointFileFormat } from '../../../runtime/api/point-details.ts';
import type { AllReduceSpec } from '../../../runtime/api/run.ts';
import { pointFile } from '../../../runtime/operations/collective/point-file.ts';
import { pointSchedule } from '../../../runtime/operations/collective/point-schedule.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { specOf } from '../operations/collective/timed-text.ts';

const TEXT = `${readFileSync('examples/own-collectives.syncline', 'utf8')}
algorithm alongLine for reduce {
  for r in 1 ..< n { step { reduce 0 from r - 1 to r } }
}
algorithm onward for sendrecv {
  chunks n
  step { for r in 0 ..< n { copy r from r to (r + 1) mod n } }
}`;

/** The declarations that a text names. */
export const declarationsFor = (text: string): string =>
  [...TEXT.matchAll(/^algorithm (\w+).*?^\}/gms)].flatMap(([all, name]) => (text.includes(name) ? all : [])).join('\n');

export const writtenSpec = (lines: string): Promise<AllReduceSpec> => specOf(lines, declarationsFor(lines));

export function exported(spec: AllReduceSpec, format: PointFileFormat): string {
  const point = pointSchedule(builtinCatalog, spec);
  const file = point.ok ? pointFile(point.value, format, spec.collective) : point;
  if (!file.ok) assert.fail(file.failure.message);
  return [...file.value].join('');
}
