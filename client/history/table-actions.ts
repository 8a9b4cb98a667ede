/** What the table of runs and its page say to each other. The page can call these commands and no others. */

import type { RunRow } from '../../runtime/host/runs/run-rows.ts';
import type { RunPoints } from '../../runtime/host/runs/selection/run-points.ts';

export type TableMessage =
  /** The ids of all runs, latest first, and the rows that the page does not have yet. */
  | { readonly type: 'rows'; readonly ids: readonly string[]; readonly changed: readonly RunRow[] }
  | { readonly type: 'points'; readonly changed: readonly (readonly [id: string, points: RunPoints])[] }
  /** The current experiment. `isRequested`: a command has asked to show it. */
  | { readonly type: 'experiment'; readonly group: string; readonly isRequested: boolean }
  | { readonly type: 'metrics'; readonly chosen: readonly string[] };

export type TableRequest =
  | { readonly type: 'ready' }
  /** The runs whose points the page needs from now on. */
  | { readonly type: 'points'; readonly ids: readonly string[] }
  /** Lets the user choose among the metrics of these runs. */
  | { readonly type: 'metrics'; readonly ids: readonly string[]; readonly chosen: readonly string[] }
  | { readonly type: 'command'; readonly command: string; readonly ids: readonly string[] }
  /** Opens the difference between the versions of a body or file that two runs have. */
  | { readonly type: 'versions'; readonly name: string; readonly ids: readonly string[] };

interface TableAction {
  readonly label: string;
  readonly command: string;
  readonly title: string;
  /** `selected` has at least one row. */
  applies(selected: readonly RunRow[]): boolean;
}

const isOne = (rows: readonly RunRow[]): boolean => rows.length === 1;
const isWhole = (rows: readonly RunRow[]): boolean => isOne(rows) && rows[0].state !== 'damaged';
const haveEnded = (rows: readonly RunRow[]): boolean => rows.every(({ state }) => state !== 'running');

export const OPEN_COMMAND = 'syncline.openRun';

export const TABLE_ACTIONS: readonly TableAction[] = [
  { label: 'Open', command: OPEN_COMMAND, title: 'Show its results', applies: isWhole },
  {
    label: 'Compare',
    command: 'syncline.compareRuns',
    title: 'Show the runs as one sweep',
    applies: (rows) => rows.length > 1,
  },
  {
    label: 'Continue',
    command: 'syncline.continueRun',
    title: 'Compute the points that have no result',
    applies: (rows) => isWhole(rows) && haveEnded(rows) && (rows[0].state !== 'done' || rows[0].nFailures > 0),
  },
  { label: 'Name', command: 'syncline.nameRun', title: 'Name the run, which keeps it', applies: isOne },
  { label: 'Annotate', command: 'syncline.annotateRun', title: 'Add a note, which keeps the run', applies: isOne },
  {
    label: 'Pin',
    command: 'syncline.pinRun',
    title: 'Keep until deleted',
    applies: (rows) => rows.some(({ pinned }) => !pinned),
  },
  {
    label: 'Unpin',
    command: 'syncline.unpinRun',
    title: 'Remove the pin',
    applies: (rows) => rows.every(({ pinned }) => pinned),
  },
  {
    label: 'Repeat',
    command: 'syncline.repeatRun',
    title: 'Run its stored texts again, and compare the numbers',
    applies: (rows) => isWhole(rows) && haveEnded(rows),
  },
  {
    label: 'Restore',
    command: 'syncline.restoreRun',
    title: 'Bring back its texts as an unsaved edit',
    applies: isWhole,
  },
  { label: 'Delete', command: 'syncline.deleteRun', title: 'Delete; this can be undone for a day', applies: haveEnded },
];
