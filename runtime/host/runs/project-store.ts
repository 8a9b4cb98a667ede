/**
 * The store of runs in a project's folder; docs/reference/runs.md lists its files. It needs no lock: only the process of
 * a run writes its metadata and records, and labels and requests to stop are in other files.
 */
import { accessSync, closeSync, constants, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { endedAs } from '../../api/unfinished.ts';
import { encodeRecord } from '../../base/records/encode.ts';
import { isInside } from '../files/is-inside.ts';
import { curvesIn, type Heartbeat, heartbeatSchema, isAlive, ownerOf } from './heartbeat.ts';
import { labelsSchema, latestFirst, type PastRun, parseJson, type RunLabels, readPastRun } from './past-run.ts';
import { openToAppend, readPlain, statOf, writePlain } from './plain-files.ts';
import { expiredRuns, LIMITS, type StoreLimits } from './retention.ts';

export const STORE_NAME = '.syncline-runs';

const EXTENSIONS = ['json', 'jsonl', 'labels', 'live', 'stop', 'cancel', 'log'] as const;

export interface ProjectStore {
  /** The absolute path of the project. */
  readonly root: string;
  /** In ms since 1970. */
  readonly clock: { now(): number };
  fileOf(id: string, extension: (typeof EXTENSIONS)[number]): string;
  /** Creates the store if necessary. `false` if it cannot be written. */
  create(): boolean;
  /** Latest first, without deleted runs. */
  list(): readonly PastRun[];
  find(id: string): PastRun | undefined;
  /** Adds a running run, which lives as long as the process `pid`. */
  begin(run: PastRun, pid: number): void;
  put(run: PastRun): void;
  label(id: string, labels: RunLabels): void;
  remove(id: string): void;
  /** Deletes the runs beyond the limits. */
  prune(limits?: StoreLimits): void;
  heartbeatOf(id: string): Heartbeat | undefined;
  /** Complete lines only. `withCurves` adds the trainings in progress, by default only for an interrupted run. */
  readRecords(id: string, withCurves?: boolean): string | undefined;
  /** Asks the process of a run to end it. */
  cancel(id: string): void;
  /** Asks it to stop the point with this `pointKey`. */
  stopPoint(id: string, key: string): void;
}

/** The nearest folder with a store, from `folder` upwards. A store that another user has put into `/tmp` is ignored. */
export function findProject(folder: string): string | undefined {
  const stat = statOf(path.join(folder, STORE_NAME));
  const isPublic = (): boolean => ((statOf(folder)?.mode ?? 0) & constants.S_IWOTH) !== 0;
  if (stat?.isDirectory() && (stat.uid === (process.getuid?.() ?? stat.uid) || !isPublic())) return folder;
  return path.dirname(folder) === folder ? undefined : findProject(path.dirname(folder));
}

/** Reads and writes nothing yet. If `project` is the path of `root` from the working directory, it follows a move of both. */
export function openProjectStore(root: string, project = root, clock: ProjectStore['clock'] = Date): ProjectStore {
  const folder = path.join(project, STORE_NAME);
  const base = pathToFileURL(path.join(root, STORE_NAME)).href;
  const parsed = new Map<string, { readonly stamp: string; readonly run: PastRun | undefined }>();
  const exists = (): boolean => statOf(folder)?.isDirectory() === true;
  const fileOf: ProjectStore['fileOf'] = (id, extension) => `${folder}${path.sep}${path.basename(id)}.${extension}`;
  const heartbeatOf = (id: string) => parseJson(heartbeatSchema, readPlain(fileOf(id, 'live')));
  const labelsOf = (id: string) => parseJson(labelsSchema, readPlain(fileOf(id, 'labels')) ?? '{}');
  const sizeOf = (id: string): number => statOf(fileOf(id, 'jsonl'))?.size ?? 0;

  function ids(): readonly string[] {
    try {
      return exists() ? readdirSync(folder).flatMap((name) => /^([\w-]+)\.json$/.exec(name)?.[1] ?? []) : [];
    } catch {
      return [];
    }
  }

  function metadataOf(id: string): PastRun | undefined {
    const stat = statOf(fileOf(id, 'json'));
    if (!stat) return undefined;
    const stamp = `${stat.ino} ${stat.mtimeMs} ${stat.size}`;
    if (parsed.get(id)?.stamp !== stamp) {
      const run = readPastRun(readPlain(fileOf(id, 'json')));
      const resolve = (address: string): string => (URL.canParse(address, base) ? new URL(address, base).href : base);
      parsed.set(id, { stamp, run: run?.id === id ? withAddresses(run, resolve) : undefined });
    }
    return parsed.get(id)?.run;
  }

  function find(id: string): PastRun | undefined {
    const run = metadataOf(id);
    if (run?.state !== 'running') return run && { ...run, ...labelsOf(id) };
    const heartbeat = heartbeatOf(id);
    const state = isAlive(heartbeat, clock.now()) ? 'running' : 'interrupted';
    // The run may have ended between the two reads.
    if (metadataOf(id) !== run) return find(id);
    const seconds = Math.max(0, ((heartbeat?.at ?? 0) - Date.parse(run.started)) / 1000);
    return { ...run, ...labelsOf(id), state, seconds, runs: heartbeat?.progress ?? run.runs };
  }

  function put({ deletedAt: _, ...run }: PastRun): void {
    const relative = withAddresses(run, (address) => relativeTo(root, address));
    const state = run.state === 'interrupted' ? 'running' : run.state;
    writePlain(fileOf(run.id, 'json'), `${JSON.stringify({ ...relative, state })}\n`);
  }

  function remove(id: string): void {
    parsed.delete(id);
    if (exists()) for (const extension of EXTENSIONS) rmSync(fileOf(id, extension), { force: true });
  }

  return {
    root,
    clock,
    fileOf,
    heartbeatOf,
    put,
    remove,
    find: (id) => (exists() ? find(id) : undefined),
    list: () => latestFirst(ids().flatMap((id) => find(id) ?? [])).filter(({ deletedAt }) => deletedAt === undefined),
    create() {
      try {
        if (!statOf(folder) && statOf(project)) mkdirSync(folder, { recursive: true });
        if (!exists()) return false;
        accessSync(folder, constants.W_OK);
        if (!statOf(path.join(folder, '.gitignore'))) writePlain(path.join(folder, '.gitignore'), '*\n');
        return true;
      } catch {
        return false;
      }
    },
    begin(run, pid) {
      closeSync(openToAppend(fileOf(run.id, 'jsonl')));
      writePlain(fileOf(run.id, 'live'), JSON.stringify({ at: clock.now(), owner: ownerOf(pid) } satisfies Heartbeat));
      put(run);
    },
    label: (id, labels) => writePlain(fileOf(id, 'labels'), `${JSON.stringify({ ...labelsOf(id), ...labels })}\n`),
    prune(limits = LIMITS) {
      const all = ids();
      // Reading all metadata takes as long as a short run, so a tenth more runs may gather before it is done.
      if (all.length <= 1.1 * limits.nRuns && all.reduce((sum, id) => sum + sizeOf(id), 0) <= limits.bytes) return;
      const sized = all.flatMap((id) => find(id) ?? []).map((run) => ({ run, bytes: sizeOf(run.id) }));
      for (const { id } of expiredRuns(sized, limits, clock.now())) remove(id);
    },
    readRecords(id, withCurves = find(id)?.state === 'interrupted') {
      const curves = withCurves ? endedAs('interrupted', curvesIn(heartbeatOf(id))) : [];
      const text = readPlain(fileOf(id, 'jsonl'));
      if (text === undefined || metadataOf(id)?.state !== 'running') return text;
      const lines = text.slice(0, text.lastIndexOf('\n') + 1);
      const unfinished = curves.filter((curve) => !lines.includes(`"id":"${curve.id}"`));
      return lines + unfinished.map(encodeRecord).join('');
    },
    cancel: (id) => writePlain(fileOf(id, 'cancel'), ''),
    stopPoint(id, key) {
      const file = openToAppend(fileOf(id, 'stop'));
      try {
        writeFileSync(file, `${key}\n`);
      } finally {
        closeSync(file);
      }
    },
  };
}

/** Addresses outside of the project do not move with it, and stay absolute. */
function relativeTo(root: string, address: string): string {
  if (!address.startsWith('file:') || !isInside(root, fileURLToPath(address))) return address;
  const parts = path.relative(root, fileURLToPath(address)).split(path.sep).filter(Boolean);
  return ['.', ...parts.map(encodeURIComponent), ...(address.endsWith('/') ? [''] : [])].join('/');
}

function withAddresses(run: PastRun, change: (address: string) => string): PastRun {
  const plugins = run.plugins?.map(({ module, from }) => ({ module, from: change(from) }));
  return { ...run, source: change(run.source), ...(plugins && { plugins }) };
}
