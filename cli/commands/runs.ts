/** `syncline runs`: lists, shows, stops, repeats and continues the runs in the store of a project. */
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { plainText } from '../../driver/plain-text.ts';
import { rerun } from '../../driver/runs/rerun.ts';
import { formatDuration } from '../../runtime/base/units/time-left.ts';
import { followRun } from '../../runtime/host/runs/follow-run.ts';
import { newRunLike, type PastRun } from '../../runtime/host/runs/past-run.ts';
import { openProjectStore, type ProjectStore, STORE_NAME } from '../../runtime/host/runs/project-store.ts';
import { metricText, outcomeOf, type RunRow, runRows } from '../../runtime/host/runs/run-rows.ts';
import type { RerunMode } from '../../runtime/host/runs/run-task.ts';
import { type RunOrder, selectRows } from '../../runtime/host/runs/select-rows.ts';
import { exitCodeOf, worse } from '../exit-code-of.ts';
import { drawTable } from '../print/draw-table.ts';
import { formatReport } from '../print/format-report.ts';
import { storeAbove } from '../results/recorded-run.ts';
import { withRunner } from '../with-runner.ts';
import { printResults, type ReportOptions } from './report.ts';

export const RUNS_ACTIONS = ['list', 'show', 'stop', 'repeat', 'continue', 'init'] as const;

export interface RunsOptions extends ReportOptions {
  readonly sort: RunOrder;
  readonly filter?: string;
}

export async function runs(
  action: (typeof RUNS_ACTIONS)[number],
  name: string | undefined,
  options: RunsOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { cwd, stderr } = environment;
  if (action === 'init') {
    if (!openProjectStore(cwd).create()) throw new UsageError(`the folder \`${STORE_NAME}\` cannot be written`);
    stderr.write(`runs of files in this folder are recorded in ${STORE_NAME}\n`);
    return 0;
  }
  const store = storeAbove(cwd);
  if (!store) throw new UsageError('this project has no store of runs; `syncline runs init` creates one');
  if (action === 'list') return list(store, { filter: name, ...options }, environment);
  if (action === 'stop') return stop(store, name, environment);
  const run = runNamed(store.list(), name);
  if (action !== 'show') return runAgain(store, run, action, environment);
  const versions = Object.entries(run.versions ?? {}).map((entry) => entry.join(' '));
  const facts = [run.name, run.file, outcomeOf(run), run.problem, run.note, run.comment, ...versions].filter(Boolean);
  stderr.write(`${plainText(`run ${run.id}: ${facts.join(', ')}`)}\n`);
  const text = store.readRecords(run.id, true);
  if (!text) return 0;
  return printResults(run.id, [{ file: run.id, text }], undefined, options, environment);
}

/** By its name or the start of its id; the latest one by default. */
function runNamed(all: readonly PastRun[], name: string | undefined): PastRun {
  if (all.length === 0) throw new UsageError('no run has been recorded yet');
  if (name === undefined) return all[0];
  const exact = all.filter((run) => run.name === name || run.id === name);
  const found = exact.length > 0 ? exact : all.filter(({ id }) => id.startsWith(name));
  if (found.length === 0) throw new UsageError(`there is no run \`${name}\`; \`syncline runs\` lists them`);
  if (found.length > 1) throw new UsageError(`\`${name}\` matches several runs; name one of ${idsOf(found)}`);
  return found[0];
}

const idsOf = (some: readonly PastRun[]): string => some.map(({ id }) => id).join(', ');

const COLUMNS: Readonly<Record<string, (row: RunRow) => string>> = {
  id: ({ id }) => id,
  run: ({ name, experiment }) => name || experiment,
  changes: ({ changes }) => changes,
  'best to worst point': metricText,
  outcome: ({ outcome }) => outcome,
  started: ({ started }) => localTime(new Date(started)),
  duration: ({ seconds }) => formatDuration(1000 * seconds),
  note: ({ comment = '' }) => comment,
};

/** `2026-12-21 14:05` */
const localTime = (date: Date): string =>
  new Date(date.getTime() - 60_000 * date.getTimezoneOffset()).toJSON()?.slice(0, 16).replace('T', ' ') ?? '';

function list(
  store: ProjectStore,
  { sort, filter, format }: RunsOptions,
  { stdout, stderr, colors }: Environment,
): ExitCode {
  if (format !== 'table' && format !== 'json')
    throw new UsageError(`expected the format table or json for the list of runs, found ${format}`);
  const rows = selectRows(runRows(store.list()), sort, filter);
  if (format === 'json') stdout.write(`${JSON.stringify(rows, null, 2)}\n`);
  else if (rows.length === 0) stderr.write('there are no runs to list\n');
  else {
    const columns = Object.entries(COLUMNS).map(([head, cellOf]) => ({
      head,
      cells: rows.map(cellOf),
      align: 'left' as const,
    }));
    stdout.write(
      drawTable(
        columns.filter(({ cells }) => cells.some(Boolean)),
        rows.length,
        colors,
      ),
    );
  }
  return 0;
}

async function stop(store: ProjectStore, name: string | undefined, { stderr }: Environment): Promise<ExitCode> {
  const candidates = name === undefined ? store.list() : [runNamed(store.list(), name)];
  const running = candidates.filter(({ state }) => state === 'running');
  if (running.length === 0)
    throw new UsageError(name === undefined ? 'no run is running' : `run \`${name}\` is not running`);
  if (running.length > 1) throw new UsageError(`several runs are running; name one of ${idsOf(running)}`);
  store.cancel(running[0].id);
  const ended = await followRun(store, running[0].id);
  if (ended) stderr.write(`run ${ended.id}: ${outcomeOf(ended)}\n`);
  return 0;
}

/** Returns 1 if a repeated run has other numbers. */
async function runAgain(
  store: ProjectStore,
  original: PastRun,
  mode: RerunMode,
  environment: Environment,
): Promise<ExitCode> {
  if (original.state === 'running') throw new UsageError(`run ${original.id} is still running`);
  const run = { ...newRunLike(original, new Date()), isFromTerminal: true };
  // Only a runner in its own process reads which points are stopped.
  const outcome = await withRunner({ ...environment, runsHere: false }, (runner) =>
    rerun({ store, mode, original, run }, runner, environment),
  );
  const { note, repeats } = outcome.verdict ?? {};
  environment.stdout.write(formatReport(outcome, environment, {}));
  if (note) environment.stdout.write(`run ${run.id} ${plainText(note)}\n`);
  return outcome.end === 'cancelled' ? 130 : worse(exitCodeOf(outcome), repeats?.isSame === false ? 1 : 0);
}
