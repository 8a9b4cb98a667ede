/** Keeps the curves of running trainings in `<experiment>.curves` in the folder of `--out`, where they survive `kill -9`. */
import { rmSync } from 'node:fs';
import type { Underway } from '../../runtime/api/report.ts';
import type { RunRecord } from '../../runtime/api/run.ts';
import { endedAs } from '../../runtime/api/unfinished.ts';
import { encodeRecord } from '../../runtime/base/records/encode.ts';
import { replaceFile } from '../../runtime/host/files/temporary-files.ts';
import { readPlain } from '../../runtime/host/runs/plain-files.ts';

/** Least ms between writes. */
const INTERVAL = 2000;

export interface LiveCurves {
  add(record: RunRecord): void;
  update(this: void, underway: Underway): void;
  /** To be called when the results are written, which contain the last curves. */
  remove(): void;
}

export function createLiveCurves(file: string): LiveCurves {
  let header: RunRecord | undefined;
  let writtenAt = performance.now();
  return {
    add(record) {
      if (record.type === 'header') header = record;
    },
    update({ records = [] }) {
      if (!header || records.length === 0 || performance.now() - writtenAt < INTERVAL) return;
      writtenAt = performance.now();
      try {
        replaceFile(file, [header, ...endedAs('cancelled', records)].map(encodeRecord).join(''));
      } catch {
        // The run goes on; writing its results reports the error.
      }
    },
    remove: () => rmSync(file, { force: true }),
  };
}

/** The text of a file of results. A `.unfinished` one gets the curves beside it, if they have the same header. */
export function withLiveCurves(file: string, text: string): string {
  const curves =
    file.endsWith('.unfinished') && text.endsWith('\n') && readPlain(file.replace(/unfinished$/, 'curves'));
  const [header, ...lines] = (curves || '').split(/(?<=\n)/);
  if (!text.startsWith(header)) return text;
  return text + lines.filter((line) => !text.includes(/"id":"\w+"/.exec(line)?.[0] ?? '')).join('');
}
