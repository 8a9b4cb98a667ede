/** The scope "Chunks" of an algorithm: whose data each rank has in each chunk at the current statement. */
import type { DebugVariable } from '../../api/debug.ts';
import type { Snapshot } from '../../bodies/watch/monitor.ts';
import { chunkTable } from '../../collectives/schedule/chunk-table.ts';
import { holdingsAfter } from '../../collectives/schedule/holdings.ts';
import type { createVariables } from './variables.ts';

/** Cells in the line of a rank. Its children have all. */
const MAX_IN_LINE = 16;

export function chunkVariables(
  { picture }: Snapshot,
  group: ReturnType<typeof createVariables>['group'],
): readonly DebugVariable[] {
  const sent = picture?.()?.sent;
  const holdings = sent && holdingsAfter(sent.steps.length, sent);
  if (!holdings) return [{ name: 'too large', value: 'use fewer ranks or chunks', variablesReference: 0 }];
  const { nColumns, heading, cell } = chunkTable(sent, holdings);
  return Array.from({ length: sent.nRanks }, (_, rank) => {
    const cells = (length: number): readonly DebugVariable[] =>
      Array.from({ length }, (_, column) => ({
        name: heading(column),
        value: cell(rank, column).text,
        variablesReference: 0,
      }));
    const line = cells(Math.min(nColumns, MAX_IN_LINE)).map(({ value }) => value);
    return group(`rank ${rank}`, [...line, ...(nColumns > MAX_IN_LINE ? ['…'] : [])].join(' | '), () =>
      cells(nColumns),
    );
  });
}
