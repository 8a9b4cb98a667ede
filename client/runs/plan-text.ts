/** A plan with the text it was made from, and run requests for its experiments. */
import * as vscode from 'vscode';
import type { PlanReply, SynclineLanguage } from '../language-client.ts';
import type { WindowRun } from './show-run.ts';

export interface TextReply extends PlanReply {
  readonly uri: vscode.Uri;
  readonly version: number;
  readonly text: string;
}

export interface PlannedText extends TextReply {
  readonly planned: NonNullable<PlanReply['planned']>;
}

export const isPlanned = (reply: TextReply): reply is PlannedText => reply.planned !== undefined;

/** Plans the text in the editor, saved or not; repeated if the text changes meanwhile. */
export async function planText(language: SynclineLanguage, uri: vscode.Uri, isQuick = false): Promise<TextReply> {
  const document = await vscode.workspace.openTextDocument(uri);
  for (;;) {
    const { version } = document;
    const text = document.getText();
    const reply = await language.plan(uri, isQuick);
    if (document.version === version || document.isClosed) return { ...reply, uri, version, text };
  }
}

export function requestOf(file: PlannedText, experiment: string, shows: WindowRun['shows']): WindowRun {
  const { uri, version, text, planned, plugins } = file;
  const quick = file.quick?.[planned.plan.experiments.findIndex(({ name }) => name === experiment)];
  const inputs = (file.inputs ?? []).filter(({ role }) => role !== 'plugin' || file.usingPlugins?.includes(experiment));
  return { uri, version, text, inputs, planned, plugins, experiment, shows, ...(quick && { quick }) };
}

/** The experiment with this name, if an error keeps it from running. */
export const stoppedIn = ({ stopped }: PlanReply, name: string | undefined) =>
  stopped?.find((one) => one.name === name);
