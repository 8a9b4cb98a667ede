/**
 * Runs that end with their window, unlike the runs of `detach-run.ts`, go on by themselves after a reload. One in the store of
 * a project is continued like any interrupted run. Others start again from their stored plan, with the points in the cache.
 */
import * as v from 'valibot';
import * as vscode from 'vscode';
import { PLAN_VERSION } from '../../runtime/api/plan.ts';
import { isKept, rerunOf } from '../../runtime/host/runs/past-run.ts';
import { shareIn } from '../history/share-of-records.ts';
import type { Platform } from '../platform.ts';
import { mayOutliveWindow } from './detach-run.ts';
import type { RunController } from './run-controller.ts';
import type { WindowRun } from './show-run.ts';

type Stored = Omit<WindowRun, 'uri' | 'version' | 'shows'>;

const schema = v.object({
  version: v.literal(1),
  uri: v.pipe(v.string(), v.url()),
  request: v.custom<Stored>((value) => {
    const { planned, experiment } = (value ?? {}) as Partial<Stored>;
    return planned?.plan?.version === PLAN_VERSION && typeof experiment === 'string';
  }),
});

export function storedRequest({ uri, version: _, shows: __, ...request }: WindowRun): string {
  return JSON.stringify({ version: 1, uri: String(uri), request });
}

/** `undefined` for a request of another version of the extension. */
function readRequest(text: string): WindowRun | undefined {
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
  const interrupted = await runs.history.interrupted();
  await Promise.all(interrupted.map(({ id, request }) => continueRun(runs, id, readRequest(request), keepsPoints())));
}

async function continueRun(
  runs: RunController,
  id: string,
  request: WindowRun | undefined,
  hasCache: boolean,
): Promise<void> {
  const { history, projects } = runs;
  const found = await history.find(id);
  // Its window may still be closing.
  const original = found?.state === 'running' ? await projects?.follow(id, {}) : found;
  await history.end(id);
  // Without a project, and up to version 0.6.0, such a run has records but no metadata.
  const isListed = original !== undefined && original.text !== '';
  if (isListed && (original.state !== 'interrupted' || original.deletedAt !== undefined)) return;
  // Another run of the experiment may have begun meanwhile.
  const isWanted = request && runs.find(request.uri, request.experiment)?.view().state !== 'running';
  if (isListed && !isWanted) return;
  if (isListed && mayOutliveWindow()) {
    const task = { mode: 'continue', original } as const;
    if (await projects?.start(rerunOf(original, task.mode, new Date()), task))
      await runs.showWhenStarted(id, 'progress');
    return;
  }
  const share = hasCache ? shareIn(await history.readRecords(id)) : 0;
  if (!isListed || !isKept(original)) await history.remove(id);
  const continued = share > 0 ? `continued at ${Math.floor(100 * share)} %` : 'started again after a reload';
  if (isWanted) void runs.run({ ...request, continued });
}
