/**
 * The traffic of runs for the network view: of the point that was opened last in the results of an experiment,
 * otherwise of the one that `shown-runs.ts` chooses. It is counted when it is asked for, and kept until the next run.
 */

import * as vscode from 'vscode';
import type { NetworkPicture, PointKinds } from '../../runtime/api/network-picture.ts';
import type { PointTraffic, Replay, SlowReplay } from '../../runtime/api/point-details.ts';
import { formatQuantity } from '../../runtime/base/units/format.ts';
import type { AskOfPoint, PlaceOfPoint } from '../panel/ask-of-point.ts';
import type { Results } from '../runs/results.ts';
import type { RunController } from '../runs/run-controller.ts';
import { type ShownRun, shownRuns } from './shown-runs.ts';

export interface CountedPoint extends PointKinds {
  /** The picture with the traffic of the point, if it has the same cables. */
  colour(picture: NetworkPicture): NetworkPicture;
}

export interface RunTraffic extends vscode.Disposable {
  /** The points of a file that have been counted, those of the latest run first. */
  known(uri: string): readonly CountedPoint[];
  /** Counts the point of an experiment, or of the latest run of the file, unless it is known. */
  count(uri: string, experiment: string | undefined): void;
  /** A point was opened in the results. A long training only runs again after the user has confirmed its `replay`. */
  choose(uri: vscode.Uri, experiment: string, axes: PlaceOfPoint, replay?: Replay): void;
  /** Fires with the URI of a file when a point was counted, and when another one is to be. */
  readonly onDidChange: vscode.Event<string>;
}

interface Entry {
  /** The run and the point that it belongs to. */
  readonly of: string;
  readonly counted?: CountedPoint;
}

export function createRunTraffic(runs: Pick<RunController, 'results' | 'onDidChange'>, ask: AskOfPoint): RunTraffic {
  const changed = new vscode.EventEmitter<string>();
  const entries = new Map<string, Entry>();
  const chosen = new Map<
    string,
    { readonly run: string | undefined; readonly axes: PlaceOfPoint; readonly replay?: Replay }
  >();
  const ended = new Set<string>();

  const resultsOf = (uri: string) =>
    runs.results().filter((results) => String(results.uri) === uri && results.view().state !== 'running');
  const listener = runs.onDidChange(() => {
    for (const results of runs.results()) {
      const { state, run } = results.view();
      if (state === 'running' || run === undefined || ended.has(run)) continue;
      ended.add(run);
      changed.fire(String(results.uri));
    }
  });

  async function countPoint(results: Results): Promise<void> {
    const { run, report, changed: isOld } = results.view();
    const key = keyOf(results);
    const picked = chosen.get(key);
    const shown = report ? shownRuns(report, picked?.run === run ? picked?.axes : undefined) : [];
    const replay = (picked?.run === run && picked?.replay) || 'ifQuick';
    const of = JSON.stringify([run, shown, replay]);
    // A file that has changed since has other points.
    if (shown.length === 0 || isOld || entries.get(key)?.of === of) return;
    entries.set(key, { of });
    const { uri, experiment } = results;
    const counted: CountedRun[] = [];
    for (const { axes, label } of shown) {
      const answer = await ask({ uri, experiment, axes, replay, wantsTraffic: true });
      if ('problem' in answer || entries.get(key)?.of !== of) return;
      const found = JSON.parse(new TextDecoder().decode(answer.bytes)) as PointTraffic | SlowReplay;
      if ('kind' in found) return;
      counted.push({ axes, label, found });
    }
    entries.set(key, { of, counted: countedPoint(results, counted) });
    changed.fire(String(uri));
  }

  return {
    known: (uri) => resultsOf(uri).flatMap((results) => entries.get(keyOf(results))?.counted ?? []),
    count(uri, experiment) {
      const all = resultsOf(uri);
      const results = experiment === undefined ? all[0] : all.find((one) => one.experiment === experiment);
      if (results) void countPoint(results);
    },
    choose(uri, experiment, axes, replay) {
      const key = keyOf({ uri, experiment });
      const results = runs.results().find((one) => keyOf(one) === key);
      chosen.set(key, { run: results?.view().run, axes, replay });
      changed.fire(String(uri));
    },
    onDidChange: changed.event,
    dispose() {
      listener.dispose();
      changed.dispose();
    },
  };
}

const keyOf = ({ uri, experiment }: Pick<Results, 'uri' | 'experiment'>): string => `${experiment} ${uri}`;

interface CountedRun extends ShownRun {
  readonly found: PointTraffic;
}

function countedPoint(results: Results, runs: readonly CountedRun[]): CountedPoint {
  const { experiment } = results;
  const shown = (value: PlaceOfPoint[string], unit: string) =>
    typeof value === 'number' ? formatQuantity(value, unit) : String(value);
  const seeds = runs.map(({ axes, label = '', found: { engine, size, time, traffic } }) => {
    const point = (results.view().report?.axes ?? [])
      .map(({ name, unit }) => `${name} = ${shown(axes[name], unit)}`)
      .join(', ');
    return { label, traffic: { ...traffic, run: { experiment, point, engine, size, time } } };
  });
  const { topology, algorithm, ends, picture: whole } = runs[0].found;
  const ofRun = { traffic: seeds[0].traffic, ...(seeds.length > 1 && { seeds }) };
  return {
    ...{ experiment, topology, algorithm },
    colour: (picture) =>
      whole || String(picture.ends) === String(ends)
        ? { ...(whole ?? picture), title: picture.title, shownAs: picture.shownAs, ...ofRun }
        : picture,
  };
}
