/** **Tune each method** as a code action, and the time that its tooltip gives. */
import { CodeActionKind, CodeActionTriggerKind, TextEdit } from 'vscode-languageserver';
import { offerTuning, type TuningServices } from '../driver/changes/offer-tuning.ts';
import { elaborated } from '../language/document-analysis.ts';
import type { ActionSource } from '../language/editor/actions/code-actions.ts';
import { estimatedLabel, type Machine } from '../language/editor/hints/run-time-label.ts';
import * as ast from '../language/generated/ast.ts';
import { estimateSeconds, roughTime } from '../language/semantics/estimates/estimate-time.ts';
import { unaffectedPlanOf } from '../language/semantics/unaffected-experiments.ts';
import type { Catalog } from '../runtime/api/descriptor.ts';
import { type Experiment, PLAN_VERSION } from '../runtime/api/plan.ts';
import { usesTorch } from '../runtime/api/torch.ts';
import { TUNE_COMMAND, TUNE_TITLE } from '../runtime/api/tuning-request.ts';
import { countRuns } from '../runtime/base/expr/searched-axes.ts';
import { usesPlugins } from '../runtime/host/plugins/uses-plugins.ts';
import { fixedRatesOf } from '../runtime/report/tuned/fixed-rates.ts';

/** In s on one core; `undefined` if it is unknown, as for the user's own code. */
export function knownSeconds(experiment: Experiment, catalog: Catalog): number | undefined {
  const hasCode = usesTorch(experiment) || usesPlugins({ version: PLAN_VERSION, experiments: [experiment] }, catalog);
  return hasCode ? undefined : estimateSeconds(experiment, catalog);
}

/** Without an estimate, the last run of the original tells the time of one run. */
export async function createDurations(machine: Machine, catalog: Catalog): Promise<TuningServices['durationOf']> {
  const times = await machine.readTimes?.();
  return (tuned, original) => {
    const seconds = knownSeconds(tuned, catalog);
    if (seconds !== undefined) return estimatedLabel(tuned, seconds, machine.nWorkers, times) ?? 'a few seconds';
    const factor = Math.round(countRuns(tuned) / countRuns(original));
    const measured = times?.lastRunOf(original);
    return measured ? `~${roughTime(Math.max(1, factor * measured))}` : `~${factor} times as long as this run`;
  };
}

/** An editor without the command gets the edit. That takes two analyses, so it is not made whenever the cursor moves. */
export const tuningActions: ActionSource = async (document, { range, context }, { client, catalog, analyze }) => {
  const { textDocument } = document;
  const { line } = range.start;
  const hasCommand = client.commands?.includes(TUNE_COMMAND);
  const isAutomatic = context.triggerKind === CodeActionTriggerKind.Automatic;
  const node = (document.parseResult.value as ast.Model).declarations.filter(ast.isExperiment).find(({ $cstNode }) => {
    const { start, end } = $cstNode!.range;
    return isAutomatic ? hasCommand && line === start.line : start.line <= line && line <= end.line;
  });
  if (!node?.statements.some(ast.isTrain)) return [];
  const plan = unaffectedPlanOf(node, elaborated(document, catalog));
  const fixed = plan && fixedRatesOf(plan);
  if (!fixed) return [];
  const uri = String(document.uri);
  const action = { title: TUNE_TITLE, kind: CodeActionKind.Refactor };
  if (hasCommand)
    return [{ ...action, command: { title: TUNE_TITLE, command: TUNE_COMMAND, arguments: [uri, plan.name] } }];
  const offer = await offerTuning({ uri, text: textDocument.getText(), experiment: plan.name }, { catalog, analyze });
  // The title repeats the reason, because not every editor shows `disabled`.
  if (!offer.experiment)
    return [{ ...action, title: `Cannot tune each method. ${offer.note}`, disabled: { reason: offer.note } }];
  const edits = offer.edits.map(({ start, text }) => TextEdit.insert(textDocument.positionAt(start), text));
  return edits.length > 0 ? [{ ...action, edit: { changes: { [uri]: edits } } }] : [];
};
