/** A written chart over steps needs no `measure trace`, and so no new run, if all runs have stored its curve. */
import type { WrittenChoice } from '../../runtime/api/write-request.ts';

export function withoutNeedlessTrace(written: WrittenChoice, records = ''): WrittenChoice {
  const { traceEvery, ...plain } = written;
  const { x, y } = written.line?.args ?? {};
  if (traceEvery === undefined || x !== 'step' || y === undefined) return written;
  const runs = records
    .split('\n')
    .slice(0, -1)
    .filter((line) => line.startsWith('{"type":"summary"'));
  const hasCurve = (line: string): boolean => Object.hasOwn(JSON.parse(line).course?.values ?? {}, y);
  return runs.length > 0 && runs.every(hasCurve) ? plain : written;
}
