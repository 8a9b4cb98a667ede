/** Draws the table of ranks by chunks for one step. */
import type { PlayedSchedule } from '../../runtime/api/network-picture.ts';
import type { ChunkTable } from '../../runtime/collectives/schedule/chunk-table.ts';
import { element } from '../webview/element.ts';

const MAX_ROWS = 64;
const MAX_COLUMNS = 32;

/** `step` counts from 1. With `chosen`, the columns include this chunk. */
export function chunkGrid(
  { nRanks, steps, ways }: PlayedSchedule,
  table: ChunkTable,
  step: number,
  chosen: number | undefined,
): HTMLElement {
  const written = new Set<string>();
  for (const [, first, count, way] of steps[step - 1] ?? []) {
    for (let chunk = first; chunk < first + count; chunk++) written.add(`${ways[way].at(-1)} ${table.columnOf(chunk)}`);
  }
  const start = MAX_COLUMNS * Math.floor(table.columnOf(chosen ?? 0) / MAX_COLUMNS);
  const columns = Array.from({ length: Math.min(table.nColumns - start, MAX_COLUMNS) }, (_, i) => start + i);
  const rows = Array.from({ length: Math.min(nRanks, MAX_ROWS) }, (_, rank) => {
    const cells = columns.map((column) => {
      const { text, state } = table.cell(rank, column);
      return element('td', { class: written.has(`${rank} ${column}`) ? `${state} written` : state }, text);
    });
    return element('tr', {}, element('th', { scope: 'row' }, `rank ${rank}`), ...cells);
  });
  const isCut = rows.length < nRanks || columns.length < table.nColumns;
  const shown = isCut
    ? ` Shown: ${rows.length} of ${nRanks} ranks, ${columns.length} of ${table.nColumns} columns.`
    : '';
  const headings = columns.map((column) => element('th', { scope: 'col' }, table.heading(column)));
  return element(
    'table',
    { class: 'chunks' },
    element('caption', {}, `Whose data each rank holds. This step wrote the framed cells.${shown}`),
    element('thead', {}, element('tr', {}, element('td', {}), ...headings)),
    element('tbody', {}, ...rows),
  );
}
