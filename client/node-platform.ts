/**
 * The Node extension host: language server and runs are processes, results are parsed in threads, finished points are
 * stored.
 */

import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import * as vscode from 'vscode';
import type { Experiment } from '../runtime/api/plan.ts';
import { torchFileIn, torchValueIn } from '../runtime/api/torch.ts';
import { storeOfSettings } from '../runtime/host/cache/cache-folder.ts';
import { projectKey, resumable } from '../runtime/host/cache/resumable.ts';
import type { StoreRequest } from '../runtime/host/cache/store-request.ts';
import { askPointProcess } from '../runtime/host/process/ask-point-process.ts';
import type { RunRequest } from '../runtime/host/process/run-request.ts';
import { createRunner } from '../runtime/host/process/start-run.ts';
import { streamRun } from '../runtime/host/process/stream-run.ts';
import { sweepRunner } from '../runtime/host/process/sweep-runner.ts';
import { withPythonSources } from '../runtime/host/runs/python-sources.ts';
import type { TorchHost } from '../runtime/host/torch/torch-host.ts';
import execArgv from '../server/engine-flags.json' with { type: 'json' };
import { baseName } from './base-name.ts';
import { createProjectRuns } from './history/project-runs.ts';
import { LANGUAGE } from './language-client.ts';
import type { PlannedRun, Platform, Recording } from './platform.ts';
import { newPlugin } from './plugins/new-plugin.ts';
import { createPythonSelection, hostOfRun } from './python.ts';
import {
  createReportReader,
  readStored,
  startDescribing,
  startReadingPoints,
  startRedrawing,
} from './runs/report-reader.ts';

/** Number of workers for runs; one core is left for the editor. */
const JOBS = Math.max(1, availableParallelism() - 1);

export function createNodePlatform(context: vscode.ExtensionContext): Platform {
  const bundle = (name: string) => context.asAbsolutePath(`dist/${name}.cjs`);
  let channel: vscode.LogOutputChannel | undefined;
  /** *Syncline* in the Output panel: messages of the language server, and what plugins and models print in checks and runs. */
  const log = (): vscode.LogOutputChannel => {
    if (!channel) {
      channel = vscode.window.createOutputChannel('Syncline', { log: true });
      context.subscriptions.push(channel);
    }
    return channel;
  };
  const onOutput = (text: string): void => log().info(text.trimEnd());
  const python = createPythonSelection(context.subscriptions);
  /** Calls `use` with the request for a process. If it has a PyTorch model, Python runs until `use` has ended. */
  async function withPython<T>(
    request: PlannedRun,
    use: (request: PlannedRun & Pick<RunRequest, 'torch'>) => Promise<T>,
    recording?: Recording,
  ): Promise<T> {
    const model = modelOf(request);
    if (model === undefined) return use(request);
    const interpreter = await python.interpreterOf(vscode.Uri.parse(torchFileIn(model).uri));
    const host = hostOfRun(context.asAbsolutePath('dist'), interpreter, onOutput);
    try {
      if (request.isStored) await refuseChanged(model, host);
      const sweep = request.isStored ? undefined : experimentOf(request);
      const result = await use({ ...request, torch: await host.link(sweep) });
      const source = recording && vscode.Uri.parse(recording.run.source).fsPath;
      if (source) recording.run = await withPythonSources(recording.run, experimentOf(request), source, host);
      return result;
    } finally {
      if (recording) recording.measured = host.takeTimes();
      host.close();
    }
  }
  return {
    python,
    openProjects: (fallback) =>
      createProjectRuns(fallback, {
        version: context.extension.packageJSON.version,
        script: bundle('detached-run'),
        onOutput,
        async settingsOf({ source, inputs = [] }) {
          const hasModel = inputs.some(({ path }) => path.endsWith('.py'));
          return {
            cache: keptPoints(),
            python: hasModel ? await python.interpreterOf(vscode.Uri.parse(source)) : undefined,
          };
        },
      }),
    async connect(options) {
      const { LanguageClient, TransportKind } = await import('vscode-languageclient/node');
      const server = { module: bundle('server'), transport: TransportKind.ipc, options: { execArgv } };
      // Used when the extension itself is debugged; .vscode/launch.json attaches to this port.
      const debug = { ...server, options: { execArgv: [...execArgv, '--inspect=127.0.0.1:6009'] } };
      return new LanguageClient(LANGUAGE, 'Syncline', { run: server, debug }, { ...options, outputChannel: log() });
    },
    async run(planned, onText, signal, onUnderway, onStop, recording) {
      const cache = keptPoints();
      const command = [projectKey([experimentOf(planned)], ''), planned.experiment];
      recording.resumable = cache && modelOf(planned) ? resumable(cache, command) : undefined;
      const store = recording.resumable?.store ?? cache;
      const { stopFile, inputLog } = recording.files ?? {};
      const run = (request: PlannedRun): Promise<void> =>
        streamRun(
          {
            ...request,
            jobs: JOBS,
            asFinished: true,
            ...(store && { store }),
            ...(stopFile && { stopFile, inputLog }),
          },
          // Without the options of this process, because a debugger port can only be used once.
          { runnerPath: bundle('runner'), onText, onUnderway, onStop, onOutput, signal, execArgv: [] },
        );
      await withPython(planned, run, recording);
    },
    debugAdapter: () =>
      new vscode.DebugAdapterExecutable(process.execPath, [bundle('debug-adapter')], {
        env: { ELECTRON_RUN_AS_NODE: '1' },
      }),
    newPlugin: (pages) => newPlugin(context, pages),
    keepsPoints: () => keptPoints() !== undefined,
    read: ({ store: address, ...options }) =>
      createReportReader(bundle('report-thread'), { ...options, ...(address && { store: fileURLToPath(address) }) }),
    readStored: (...asked) => readStored(bundle('report-thread'), ...asked),
    startRedrawing: () => startRedrawing(bundle('report-thread')),
    startReadingPoints: () => startReadingPoints(bundle('report-thread')),
    startDescribing: () => startDescribing(bundle('report-thread')),
    withReruns: (planned, signal, use) =>
      withPython({ ...planned, isStored: true }, (request) => {
        const runner = createRunner({ runnerPath: bundle('runner'), onOutput, execArgv: [] });
        const store = keptPoints();
        return use(sweepRunner(runner, { ...request, jobs: JOBS, ...(store && { store }) }, signal)).finally(
          runner.close,
        );
      }),
    askOfPoint: (planned, question, signal, onProgress) =>
      withPython({ ...planned, isStored: true }, (request) =>
        askPointProcess(bundle('point-details'), { ...request, question }, { onOutput, onProgress, signal }),
      ).catch(({ message }: Error) => ({ problem: message })),
  };
}

const experimentOf = ({ plan, experiment }: PlannedRun): Experiment =>
  plan.experiments.find(({ name }) => name === experiment) as Experiment;

const modelOf = (planned: PlannedRun): string | undefined => torchValueIn(experimentOf(planned));

/** Python imports the file as it is now, whatever the plan says. */
async function refuseChanged(model: string, host: TorchHost): Promise<void> {
  const { uri, hash } = torchFileIn(model);
  if (torchFileIn((await host.describe(uri, uri)).value).hash === hash) return;
  throw new Error(`${baseName(uri)} or one of its inputs has changed since the run. Run the experiment again.`);
}

/** The store of finished points, shared with the command line. */
function keptPoints(): StoreRequest | undefined {
  const settings = vscode.workspace.getConfiguration('syncline.cache');
  return storeOfSettings({ folder: settings.get('folder', ''), limit: settings.get('limit', '') }, process.env);
}
