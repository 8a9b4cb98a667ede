/**
 * The tools that language models get in VS Code, with the functions of `syncline mcp`. They read files that are open or
 * in the workspace.
 */

import * as vscode from 'vscode';
import { dataText } from '../runtime/base/text/data-text.ts';
import { NO_TOKENS, planFileOfTool, withPlanFile } from '../runtime/report/assistant/plan-file.ts';
import { TOOLS, type Tool } from '../runtime/report/assistant/tools.ts';
import { writeReport } from '../runtime/report/assistant/write-report.ts';
import { withoutFlag } from './diagnose-log.ts';
import { LANGUAGE, type SynclineLanguage } from './language-client.ts';
import { openUntitled } from './open-untitled.ts';
import { isPlanned, planText, requestOf, stoppedIn } from './runs/plan-text.ts';
import type { RunController } from './runs/run-controller.ts';
import { currentFile } from './runs/run-target.ts';

/** The names in `package.json`, which are those of all extensions. */
export const toolName = ({ name }: Pick<Tool, 'name'>): string => `syncline_${name}`;

/** As the schemas of `TOOLS` say. */
interface Given {
  readonly file?: string;
  readonly text?: string;
  readonly experiment?: string;
  readonly set?: Readonly<Record<string, string>>;
  readonly all?: boolean;
  readonly name?: string;
  readonly query?: string;
  readonly model?: string;
  readonly machine?: string;
  readonly tokens?: string;
}

export function registerModelTools(language: SynclineLanguage, runs: RunController): vscode.Disposable {
  const registered = TOOLS.map((tool) =>
    vscode.lm.registerTool<Given>(toolName(tool), {
      async invoke({ input }, token) {
        const text = await answer(tool, input, token);
        return new vscode.LanguageModelToolResult([new vscode.LanguageModelTextPart(text)]);
      },
    }),
  );
  return vscode.Disposable.from(...registered);

  async function answer({ name }: Tool, given: Given, token: vscode.CancellationToken): Promise<string> {
    if (name === 'describe' || name === 'search') {
      const uri = currentFile();
      return language.ask('syncline/assist', { tool: name, ...given, uri: uri && String(uri) }, token);
    }
    if (name === 'diagnose') return diagnose(given, token);
    if (name === 'plan') {
      const content = planFileOfTool({ model: given.model ?? '', machine: given.machine ?? '', tokens: given.tokens });
      if (content === undefined) return NO_TOKENS;
      const plan = await openUntitled(LANGUAGE, content);
      return withPlanFile(await run(plan, { all: true }, token), content);
    }
    const document = await openGiven(given, true);
    if (typeof document === 'string') return document;
    if (name === 'check') return language.ask('syncline/assist', { tool: name, uri: String(document.uri) }, token);
    return run(document, given, token);
  }

  async function diagnose(given: Given, token: vscode.CancellationToken): Promise<string> {
    const document = given.text === undefined ? await openGiven(given, false) : undefined;
    if (typeof document === 'string') return document;
    const text = dataText(document?.getText() ?? given.text ?? '');
    const question = { name: given.file ?? 'log', text, topology: given.machine };
    const { markdown, problem = '' } = await language.ask<{ markdown?: string; problem?: string }>(
      'syncline/diagnose',
      question,
      token,
    );
    // The chart is an image, whose values are in the table too.
    return withoutFlag(markdown?.replace(/^!\[.*\n+/gm, '') ?? problem, '`machine`');
  }

  async function run(document: vscode.TextDocument, given: Given, token: vscode.CancellationToken): Promise<string> {
    if (!vscode.workspace.isTrusted) return 'experiments run only in a trusted workspace';
    const file = await planText(language, document.uri, given.all !== true);
    const isStopped = given.experiment === undefined ? file.nErrors > 0 : stoppedIn(file, given.experiment);
    if (!isPlanned(file) || isStopped)
      return language.ask('syncline/assist', { tool: 'check', uri: String(document.uri) }, token);
    const { experiments } = file.planned.plan;
    const chosen = experiments.filter(({ name }) => given.experiment === undefined || name === given.experiment);
    if (chosen.length === 0) return `expected one of ${experiments.map(({ name }) => name).join(', ')}`;
    const texts: string[] = [];
    for (const { name } of chosen) {
      const ended = runs.run(requestOf(file, name, 'progress'));
      const stop = token.onCancellationRequested(() => {
        const running = runs.find(document.uri, name);
        if (running) runs.cancel(running);
      });
      const { report, problem, note } = await ended;
      stop.dispose();
      const notes = [note, problem ?? undefined].filter((said) => said !== undefined);
      texts.push(report ? writeReport(report, notes) : notes.join(', '));
      if (token.isCancellationRequested) break;
    }
    return texts.join('\n\n');
  }
}

/** The document, or why there is none. A log can have any name and language, unlike an experiment. */
async function openGiven({ file, text }: Given, isExperiment: boolean): Promise<vscode.TextDocument | string> {
  if (text !== undefined) return openUntitled(LANGUAGE, text);
  if (file === undefined) return 'expected either `file` or `text`';
  const { workspaceFolders: folders = [], textDocuments } = vscode.workspace;
  const opened = textDocuments.find(
    ({ uri, languageId }) =>
      (languageId === LANGUAGE || !isExperiment) && [uri.fsPath, vscode.workspace.asRelativePath(uri)].includes(file),
  );
  if (opened) return opened;
  const found = folders.map(({ uri }) => {
    const isAbsolute = /^(\/|[a-z]:)/i.test(file);
    return isAbsolute ? vscode.Uri.file(file) : vscode.Uri.joinPath(uri, file);
  });
  for (const uri of found) {
    if (!vscode.workspace.getWorkspaceFolder(uri) || (isExperiment && !uri.path.endsWith('.syncline'))) continue;
    const isThere = await vscode.workspace.fs.stat(uri).then(
      () => true,
      () => false,
    );
    if (isThere) return vscode.workspace.openTextDocument(uri);
  }
  return `there is no file \`${file}\` in the workspace`;
}
