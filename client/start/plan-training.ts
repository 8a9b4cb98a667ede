/** `Syncline: Plan a Training`: asks for a model, a machine and tokens, and writes a file that finds the best plan. */

import * as vscode from 'vscode';
import type { PlanChoice, PlanChoices } from '../../runtime/api/plan-choices.ts';
import { type PlanQuestion, planFile, tokenCount } from '../../runtime/report/assistant/plan-file.ts';
import { showInputBox, showQuickPick } from '../ask-user.ts';
import { LANGUAGE, type SynclineLanguage } from '../language-client.ts';
import { openUntitled } from '../open-untitled.ts';
import { textColumn } from '../panel/panel-column.ts';
import { freeName } from './place-files.ts';

/** The file is saved in the open folder; without one it is an untitled document. */
export function registerPlanTraining(language: Pick<SynclineLanguage, 'ask'>): vscode.Disposable {
  return vscode.commands.registerCommand('syncline.planTraining', async (): Promise<vscode.Uri | undefined> => {
    const question = await askForPlan(language.ask<PlanChoices>('syncline/planChoices', {}));
    if (!question) return undefined;
    const content = planFile(question);
    const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
    const file = folder && (await freeName(folder, `plan-${question.model}.syncline`));
    if (file) await vscode.workspace.fs.writeFile(file, new TextEncoder().encode(content));
    const document = await (file ? vscode.workspace.openTextDocument(file) : openUntitled(LANGUAGE, content));
    await vscode.window.showTextDocument(document, { preview: false, viewColumn: textColumn() });
    return document.uri;
  });
}

const titleOf = (step: number): string => `Plan a Training (${step}/4)`;

/** `undefined` if the user cancels. */
async function askForPlan(choices: Promise<PlanChoices>): Promise<PlanQuestion | undefined> {
  const model = await pick(
    1,
    'Which model?',
    choices.then(({ models }) => models),
  );
  const machine =
    model &&
    (await pick(
      2,
      'On which GPUs?',
      choices.then(({ machines }) => machines),
    ));
  if (!model || !machine) return undefined;
  const nodes = await showInputBox({
    title: titleOf(3),
    prompt: `How many nodes of ${machine}?`,
    value: '8',
    validateInput: (text) => (/^[1-9]\d{0,4}$/.test(text.trim()) ? undefined : 'Expected a whole number from 1.'),
  });
  if (nodes === undefined) return undefined;
  const written = await showInputBox({
    title: titleOf(4),
    prompt: 'For how many tokens?',
    value: '1T',
    validateInput: (text) => (tokenCount(text) ? undefined : 'Expected a number such as 300B or 1T.'),
  });
  const tokens = tokenCount(written ?? '');
  return tokens === undefined ? undefined : { model, machine: `${machine}(nodes: ${nodes.trim()})`, tokens };
}

async function pick(
  step: number,
  placeHolder: string,
  choices: Promise<readonly PlanChoice[]>,
): Promise<string | undefined> {
  const items = choices.then((all) => all.map(({ name, summary }) => ({ label: name, description: summary })));
  return (await showQuickPick(items, { title: titleOf(step), placeHolder, matchOnDescription: true }))?.label;
}
