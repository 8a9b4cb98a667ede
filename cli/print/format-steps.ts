/** The steps of a schedule as text, JSON and CSV, in one piece per step. */
import { plainText } from '../../driver/plain-text.ts';
import { csvText } from '../../runtime/base/files/csv-text.ts';
import type { ShownTransfer } from './schedule-steps.ts';

type Steps = readonly (readonly ShownTransfer[])[];

/** One object with the transfers of each step in `steps`, after the values of `about`. */
export function* stepsAsJson(about: Readonly<Record<string, unknown>>, steps: Steps): Iterable<string> {
  yield `${JSON.stringify(about).slice(0, -1)},"steps":[`;
  for (const [step, transfers] of steps.entries()) yield `${step > 0 ? ',' : ''}${JSON.stringify(transfers)}`;
  yield ']}\n';
}

/** With `rankNames`, the last two columns name the ends. They are empty for a switch. */
export function* stepsAsCsv(steps: Steps, rankNames?: readonly string[]): Iterable<string> {
  const hasPaths = steps.some((transfers) => transfers.some(({ path }) => path));
  const cells = rankNames?.map((name) => csvText([[name]], '\n').slice(0, -1));
  const namesOf = (src: number, dst: number): string => (cells ? `,${cells[src] ?? ''},${cells[dst] ?? ''}` : '');
  yield `step,op,chunk,count,src,dst${hasPaths ? ',path' : ''}${cells ? ',srcName,dstName' : ''}\n`;
  for (const [step, transfers] of steps.entries()) {
    yield transfers
      .map(
        ({ op, chunk, count, src, dst, path = [] }) =>
          `${step},${op},${chunk},${count},${src},${dst}${hasPaths ? `,${path.join(' ')}` : ''}${namesOf(src, dst)}\n`,
      )
      .join('');
  }
}

/** Pairs of ranks, grouped by operation and chunks. Empty for a step without transfers. */
export function formatStep(transfers: readonly ShownTransfer[], step: number, rankNames?: readonly string[]): string {
  if (transfers.length === 0) return '';
  const pairs = new Map<string, string[]>();
  for (const { op, chunk, count, src, dst, path = [src, dst] } of transfers) {
    const what = `${op.padEnd(6)} ${formatChunks(chunk, count)}`;
    const way = path.map((vertex) => rankLabel(vertex, rankNames)).join(' > ');
    const known = pairs.get(what);
    if (known) known.push(way);
    else pairs.set(what, [way]);
  }
  const width = Math.max(...Array.from(pairs.keys(), (what) => what.length));
  const lines = Array.from(pairs, ([what, ways]) => `  ${what.padEnd(width)}  ${ways.join(', ')}\n`);
  return `step ${step}\n${lines.join('')}`;
}

function formatChunks(first: number, count: number): string {
  return count === 1 ? `chunk ${first}` : `chunks ${first}-${first + count - 1}`;
}

/** `3`, or `3 (Oslo)` in an imported graph. */
export function rankLabel(vertex: number, rankNames?: readonly string[]): string {
  const name = rankNames?.[vertex];
  return name === undefined ? String(vertex) : `${vertex} (${plainText(name)})`;
}
