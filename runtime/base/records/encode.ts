/** Writes a record as one line of JSON. The order of keys is fixed, so that equal runs have equal bytes. */
import type { RunRecord } from '../../api/run.ts';

/** Includes the line feed. Numbers that are not finite are written as `null`, which means no value. */
export function encodeRecord(record: RunRecord): string {
  return `${JSON.stringify(record)}\n`;
}

/** Characters of a piece of text. */
const PIECE = 2 ** 20;

/** The records as lines, in pieces. */
export function* encodeInPieces(records: readonly RunRecord[]): Generator<string, void, undefined> {
  let piece = '';
  for (const record of records) {
    piece += encodeRecord(record);
    if (piece.length < PIECE) continue;
    yield piece;
    piece = '';
  }
  yield piece;
}
