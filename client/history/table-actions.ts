/** The buttons of the table of runs. Its page can call these commands and no others. */
import type { RunRow } from '../../runtime/host/runs/run-rows.ts';

interface TableAction {
  readonly label: string;
  readonly command: string;
  isEnabled(selected: readonly RunRow[]): boolean;
}

const isOne = (rows: readonly RunRow[]): boolean => rows.length === 1;
const haveEnded = (rows: readonly RunRow[]): boolean =>
  rows.length > 0 && rows.every(({ state }) => state !== 'running');

export const TABLE_ACTIONS: readonly TableAction[] = [
  { label: 'Open', command: 'syncline.openRun', isEnabled: isOne },
  { label: 'Compare', command: 'syncline.compareRuns', isEnabled: (rows) => rows.length > 1 },
  { label: 'Name', command: 'syncline.nameRun', isEnabled: isOne },
  { label: 'Annotate', command: 'syncline.annotateRun', isEnabled: isOne },
  { label: 'Restore', command: 'syncline.restoreRun', isEnabled: isOne },
  { label: 'Repeat', command: 'syncline.repeatRun', isEnabled: (rows) => isOne(rows) && haveEnded(rows) },
  {
    label: 'Continue',
    command: 'syncline.continueRun',
    isEnabled: (rows) => isOne(rows) && haveEnded(rows) && rows[0].state !== 'done',
  },
  { label: 'Delete', command: 'syncline.deleteRun', isEnabled: haveEnded },
];
