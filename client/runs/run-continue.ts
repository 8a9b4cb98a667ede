/**
 * Runs that end with their window, unlike those of `detach-run.ts`, go on by themselves after a reload.
 * Their plan is stored while they run, because
 * the file may have changed since. Finished points come from the cache.
 */
import * as v from 'valibot';
import * as vscode from 'vscode';
import { PLAN_VERSION } from '../../runtime/api/plan.ts';
import { shareIn } from '../history/share-of-records.ts';
import type { Platform } from '../platform.ts';
import type { RunController } from './run-controller.ts';
import type { RunRequest } from './start-run.ts';

type Stored = Omit<RunRequest, 'uri' | 'version' | 'shows'>;

const schema = v.object({
  version: v.literal(1),
  uri: v.pipe(v.string(), v.url()),
  request: v.custom<Stored>((value) => {
    const { planned, experiment } = (value ?? {}) as Partial<Stored>;
    return planned?.plan?.version === PLAN_VERSION && typeof experiment === 'string';
  }),
});

export function storedRequest({ uri, version: _, shows: __, ...request }: RunRequest): string {
  return JSON.stringify({ version: 1, uri: String(uri), request });
}

/** `undefined` for a request of another version of the extension. */
function readRequest(text: string): RunRequest | undefined {
  try {
    const { success, output } = v.safeParse(schema, JSON.parse(text));
    if (!success) return undefined;
    // No document has this version, so that claims are only shown after they were compared with the text.
    return { ...output.request, uri: vscode.Uri.parse(output.uri), version: -1, shows: 'progress' };
  } catch {
    return undefined;
  }
}

/** Starts all interrupted runs of the workspace again. */
export async function continueRuns(runs: RunController, { keepsPoints }: Pick<Platform, 'keepsPoints'>): Promise<void> {
  if (!vscode.workspace.isTrusted) return;
  for (const { id, request: text } of await runs.history.interrupted()) {
    const request = readRequest(text);
    const share = keepsPoints() ? shareIn(await runs.history.readRecords(id)) : 0;
    await runs.history.remove(id);
    // Another run of the experiment may have begun meanwhile.
    if (!request || runs.find(request.uri, request.experiment)?.view().state === 'running') continue;
    const continued = share > 0 ? `continued at ${Math.floor(100 * share)} %` : 'started again after a reload';
    void runs.run({ ...request, continued });
  }
}
