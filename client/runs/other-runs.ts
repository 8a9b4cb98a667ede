/** Follows the runs that a terminal, another window or an earlier one has started. It only reads their files. */
import * as vscode from 'vscode';
import { withFileAddresses } from '../../runtime/base/files/file-addresses.ts';
import { readPlan } from '../../runtime/host/process/plan-schema.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { headerIn } from '../history/plan-in-records.ts';
import type { RunStore } from '../history/run-store.ts';
import { type Entry, keyOf } from './results.ts';
import type { RunRequest } from './start-run.ts';

const NOWHERE = { startLine: 0, startCharacter: 0, endLine: 0, endCharacter: 0 };

export interface WindowRuns {
  readonly history: RunStore;
  /** By `keyOf`. */
  readonly entries: ReadonlyMap<string, Entry>;
  /** Ids of the runs that this window has started or follows. */
  readonly known: Set<string>;
  /** Ids of the runs whose panel opens as soon as they have a record. */
  readonly awaited: Set<string>;
}

/** Calls `track` for each new running run. With `isAside`, it must not replace the current run of its experiment. */
export async function followOthers(
  { history, known, entries, awaited }: WindowRuns,
  track: (request: RunRequest, run: PastRun, isAside: boolean) => void,
): Promise<void> {
  for (const other of await history.list()) {
    const request = other.state === 'running' && !known.has(other.id) && (await requestOfStored(other, history));
    if (!request || known.has(other.id)) continue;
    known.add(other.id);
    const isAwaited = awaited.delete(other.id);
    const current = entries.get(keyOf(request));
    const isTaken = current?.startedAt !== undefined && current.run !== other.id;
    const isAside = isAwaited || isTaken || other.isFromTerminal === true;
    track({ ...request, shows: isAwaited ? 'panel' : 'nothing' }, other, isAside);
  }
}

/** The request that describes a stored run; `undefined` until its first record is written. */
async function requestOfStored(run: PastRun, history: RunStore): Promise<RunRequest | undefined> {
  const { id, source, experiment, text, inputs, plugins = [] } = run;
  const header = headerIn((await history.readRecords(id)) ?? '', experiment);
  const stored = readPlan(header?.plan);
  if (stored?.experiments[0]?.name !== experiment) return undefined;
  const plan = withFileAddresses(stored, (address) => new URL(address, source).href);
  const places = { experiments: [{ place: NOWHERE, name: NOWHERE, claims: header?.claimPlaces ?? [] }] };
  // No document has this version, so claims are only shown after they were compared with the text.
  return {
    uri: vscode.Uri.parse(source),
    version: -1,
    experiment,
    text,
    inputs,
    plugins,
    planned: { plan, places },
    origin: header?.origin,
    shows: 'nothing',
  };
}
