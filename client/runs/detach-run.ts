/** Decides whether a run gets a process that outlives the window, and starts that process. */
import * as vscode from 'vscode';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import type { SynclineLanguage } from '../language-client.ts';
import type { ProjectRuns } from '../platform.ts';
import { estimateOf } from './estimate-of.ts';
import { outliveNotice } from './outlive-notice.ts';
import type { WindowRun } from './show-run.ts';

const SETTING = 'syncline.runs.outliveWindow';
const WAS_TOLD = 'toldThatRunsOutliveWindow';
/** s; a further process would noticeably delay a shorter run. */
const SHORT = 2;
/** ms after which a run is long enough for the notice. */
const NOTICE_DELAY = 30_000;

export interface DetachServices {
  readonly context: vscode.ExtensionContext;
  readonly language: SynclineLanguage;
  readonly projects: ProjectRuns | undefined;
}

export const mayOutliveWindow = (): boolean => vscode.workspace.getConfiguration().get(SETTING, true);

/** `false` if the window has to run it. */
export async function detachRun(
  request: WindowRun,
  run: PastRun,
  { context, language, projects }: DetachServices,
): Promise<boolean> {
  const { planned, quick, isLive, continued } = request;
  if (!projects || quick || isLive || continued || !mayOutliveWindow()) return false;
  try {
    const seconds = await estimateOf(request, language);
    if ((seconds !== undefined && seconds < SHORT) || !(await projects.start(run, { planned }))) return false;
  } catch (error) {
    console.error(`the run ends with its window: ${(error as Error).message}`);
    return false;
  }
  setTimeout(() => void tellOnce(context, projects, run), NOTICE_DELAY);
  return true;
}

async function tellOnce(
  { globalState }: vscode.ExtensionContext,
  { history, platform }: ProjectRuns,
  run: PastRun,
): Promise<void> {
  const { place, message } = outliveNotice(run.experiment, vscode.env.remoteName, platform);
  if (globalState.get(WAS_TOLD + place) || (await history.find(run.id))?.state !== 'running') return;
  await globalState.update(WAS_TOLD + place, true);
  if (await vscode.window.showInformationMessage(message, 'Open Setting'))
    await vscode.commands.executeCommand('workbench.action.openSettings', SETTING);
}
