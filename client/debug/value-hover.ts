/**
 * After a run, hovering over a variable of a body shows it over the steps. Runs record nothing for this: the first hover
 * repeats one point, which is the one that was opened last. It asks first if that takes long.
 */
import * as vscode from 'vscode';
import { statementsIn } from '../../runtime/api/body.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { BodyValues, SlowReplay, ValueHistory } from '../../runtime/api/point-details.ts';
import { bodiesIn } from '../../runtime/bodies/watch/measures-in.ts';
import { writtenBy } from '../../runtime/bodies/watch/monitor.ts';
import { placeOfRow } from '../../runtime/report/looks/point-look.ts';
import { LANGUAGE } from '../language-client.ts';
import type { AskOfPoint, PlaceOfPoint } from '../panel/ask-of-point.ts';
import type { Results } from '../runs/results.ts';
import type { RunController } from '../runs/run-controller.ts';
import { historyChart, historyText, labelOf } from './history-text.ts';

const CHART_COMMAND = '_syncline.showValues';
/** ms, after which a hover says that the values are not ready. */
const PATIENCE = 4000;

/** A text says why there are none. */
type Values = BodyValues | SlowReplay | string;

export interface ValueHover extends vscode.Disposable {
  /** A row of the results was opened. */
  choose(uri: vscode.Uri, experiment: string, axes: PlaceOfPoint): void;
}

export function createValueHover(runs: RunController, ask: AskOfPoint): ValueHover {
  const opened = new WeakMap<Results, PlaceOfPoint>();
  const known = new WeakMap<Results, Map<string, Promise<Values>>>();
  /** What the link of the last hover does. */
  let followLink: (() => void) | undefined;

  /** The latest results whose training sets this variable in this declaration of the file. */
  async function resultsWith(file: vscode.Uri, kind: string, name: string): Promise<Results | undefined> {
    for (const results of runs.results()) {
      const experiment = results.planned?.plan.experiments.find((one) => one.name === results.experiment);
      if (!experiment || !isOperation('train', experiment.run)) continue;
      const sets = [...bodiesIn(experiment)].some(
        ([body, own]) => own === kind && statementsIn(body.statements).some((one) => writtenBy(one) === name),
      );
      const imports = sets ? ((await runs.sourcesOf(results))?.inputs ?? []) : [];
      const files = [results.uri, ...imports.map(({ path }) => vscode.Uri.joinPath(results.uri, '..', path))];
      if (sets && files.some((one) => String(one) === String(file))) return results;
    }
    return undefined;
  }

  /** With a `token`, the user has confirmed the replay. */
  function valuesOf(results: Results, kind: string, token?: vscode.CancellationToken): Promise<Values> {
    const { axes: names = [], rows = [], failures = [] } = results.view().report ?? {};
    const row = rows[0] ?? failures[0]?.axes ?? {};
    const axes =
      opened.get(results) ?? Object.fromEntries(names.flatMap(({ name }) => (name in row ? [[name, row[name]]] : [])));
    const [key, all] = [JSON.stringify([kind, axes]), known.get(results) ?? new Map()];
    if (token) all.delete(key);
    token?.onCancellationRequested(() => all.delete(key));
    const replay = token ? 'always' : 'ifQuick';
    const values: Promise<Values> =
      all.get(key) ??
      ask({ uri: results.uri, experiment: results.experiment, axes, valuesOf: kind, replay }, token).then((answer) =>
        'problem' in answer ? answer.problem : JSON.parse(new TextDecoder().decode(answer.bytes)),
      );
    known.set(results, all.set(key, values));
    return values;
  }

  function textOf(results: Results, history: ValueHistory, axes: PlaceOfPoint): vscode.MarkdownString {
    const { report, changed } = results.view();
    const place = placeOfRow(axes, report?.axes.filter(({ name }) => name in axes) ?? []);
    const details = {
      kind: 'training',
      title: `${labelOf(history)} in ${history.kind}`,
      charts: [historyChart(history)],
    } as const;
    followLink = () => runs.showDetails(results, axes, details);
    const where = [results.experiment, place].filter(Boolean).join(', ');
    const note = changed ? '\n\nThe file has changed since that run.' : '';
    const text = new vscode.MarkdownString(historyText(history, where, `command:${CHART_COMMAND}`) + note);
    text.isTrusted = { enabledCommands: [CHART_COMMAND] };
    return text;
  }

  function offerReplay(results: Results, kind: string, { duration }: SlowReplay): vscode.MarkdownString {
    const title = `Replaying ${results.experiment} for the values of ${kind}`;
    const progress = { location: vscode.ProgressLocation.Notification, title, cancellable: true };
    followLink = () => void vscode.window.withProgress(progress, (_, token) => valuesOf(results, kind, token));
    const cost = `This trains one point again${duration ? `, which takes ${duration}` : ''}.`;
    const text = new vscode.MarkdownString(`[Replay the run](command:${CHART_COMMAND}) to see this variable. ${cost}`);
    text.isTrusted = { enabledCommands: [CHART_COMMAND] };
    return text;
  }

  async function provideHover(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.Hover | undefined> {
    const range = document.getWordRangeAtPosition(position, /[A-Za-z_]\w*/);
    if (!range || runs.results().length === 0) return undefined;
    const { text } = document.lineAt(position);
    if (text.slice(0, range.start.character).includes('//') || /^\s*\(/.test(text.slice(range.end.character)))
      return undefined;
    const symbols = await vscode.commands.executeCommand<vscode.DocumentSymbol[]>(
      'vscode.executeDocumentSymbolProvider',
      document.uri,
    );
    const [kind, name] = [symbols?.find((one) => one.range.contains(position))?.name, document.getText(range)];
    const results = kind === undefined ? undefined : await resultsWith(document.uri, kind, name);
    if (kind === undefined || !results) return undefined;
    const late = new Promise<string>((resolve) =>
      setTimeout(resolve, PATIENCE, 'The values of the last run are being computed; hover again in a moment.'),
    );
    const values = await Promise.race([valuesOf(results, kind), late]);
    if (typeof values === 'string') return new vscode.Hover(new vscode.MarkdownString().appendText(values), range);
    if ('kind' in values) return new vscode.Hover(offerReplay(results, kind, values), range);
    const history = values.histories.find((one) => one.kind === kind && one.name === name && one.points.length > 0);
    return history && new vscode.Hover(textOf(results, history, values.axes), range);
  }

  const parts = vscode.Disposable.from(
    vscode.languages.registerHoverProvider(LANGUAGE, { provideHover }),
    vscode.commands.registerCommand(CHART_COMMAND, () => followLink?.()),
  );
  return {
    choose(uri, experiment, axes) {
      const results = runs.find(uri, experiment);
      if (results) opened.set(results, axes);
    },
    dispose: () => parts.dispose(),
  };
}
