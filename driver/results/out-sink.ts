/**
 * What the folder of `--out` has during a run, so that it survives `kill -9`: finished points in `<experiment>.unfinished`,
 * and the curves of running trainings in `<experiment>.curves`.
 */
import { rmSync } from 'node:fs';
import type { RunRecord } from '../../runtime/api/run.ts';
import { endedAs } from '../../runtime/api/unfinished.ts';
import { encodeInPieces } from '../../runtime/base/records/encode.ts';
import { scanRecords, withCurves } from '../../runtime/base/records/scan.ts';
import { readPlain, writePlain } from '../../runtime/host/files/plain-files.ts';
import { createRecordsFile, errorOf } from '../../runtime/host/records/records-file.ts';
import type { RunSink } from '../../runtime/host/records/run-log.ts';
import { storedRunsOf } from './stored-runs.ts';

/** Least ms between writes of curves. */
const CURVES_INTERVAL = 2000;

/**
 * `place` is the path of the files without their extension. The points of an earlier attempt stay until this one has a
 * result that they lack. Errors are ignored, because `writeResults` reports them.
 */
export async function openOutSink(place: string): Promise<RunSink> {
  const earlier = (await storedRunsOf(`${place}.unfinished`))?.succeeded;
  const file = createRecordsFile(`${place}.unfinished`);
  const isNew = (record: RunRecord): boolean =>
    record.type === 'summary' ? !earlier?.has(record.id) : record.type === 'failure' && !earlier;
  let header: RunRecord | undefined;
  let held: RunRecord[] | undefined = [];
  let curvesAt = performance.now();

  return {
    add(records) {
      header ??= records[0];
      const lasting = records.filter(({ type }) => type !== 'end');
      if (!held) return file.add(lasting);
      for (const record of lasting) held.push(record);
      if (!lasting.some(isNew)) return;
      file.add(held);
      held = undefined;
    },
    update({ records = [] }) {
      // A training in this thread keeps the timer of the file from firing.
      file.flush();
      if (!header || records.length === 0 || performance.now() - curvesAt < CURVES_INTERVAL) return;
      curvesAt = performance.now();
      const curves = [header, ...endedAs('cancelled', records)];
      errorOf(() => writePlain(`${place}.curves`, encodeInPieces(curves)));
    },
    finish() {
      file.flush();
      // A full disk needs the space for the results.
      if (file.problem() !== undefined && file.hasBegun()) rmSync(`${place}.unfinished`, { force: true });
    },
  };
}

/** The text of a file of results. A `.unfinished` one gets the curves beside it, if they have the same header. */
export function withLiveCurves(file: string, text: string): string {
  const isLive = /\.(?:unfinished|curves)$/.test(file) && text.endsWith('\n');
  const live = (isLive && readPlain(file.replace(/unfinished$/, 'curves'))) || '';
  const header = live.slice(0, live.indexOf('\n') + 1);
  if (header === '' || !text.startsWith(header)) return text;
  const curves = [...scanRecords(live, ({ type }) => type === 'unfinished')].flatMap((curve) =>
    curve.type === 'unfinished' ? { ...curve, state: 'interrupted' as const } : [],
  );
  return withCurves(file.endsWith('.curves') ? header : text, curves);
}
