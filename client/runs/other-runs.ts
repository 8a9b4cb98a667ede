/** Finds the runs that a terminal, another window or an earlier one has started. It only reads their files. */
import * as vscode from 'vscode';
import { withFileAddresses } from '../../runtime/base/files/file-addresses.ts';
import { readPlan } from '../../runtime/host/plan-schema.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { headerIn } from '../history/plan-in-records.ts';
import type { RunStore } from '../history/run-store.ts';
import type { RunRequest } from './start-run.ts';

const NOWHERE = { startLine: 0, startCharacter: 0, endLine: 0, endCharacter: 0 };

/** The request that describes a stored run; `undefined` until its first record is written. */
export async function requestOfStored(run: PastRun, history: RunStore): Promise<RunRequest | undefined> {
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
