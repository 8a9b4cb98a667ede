/** Starts one run of an experiment, and keeps it in the history when it has ended. */
import type * as vscode from 'vscode';
import type { PluginRef } from '../../runtime/api/plugin.ts';
import type { RunInput } from '../../runtime/api/run-input.ts';
import { baseName } from '../base-name.ts';
import { pastRun } from '../history/past-run.ts';
import type { RunStore } from '../history/run-store.ts';
import type { PlanReply, QuickRun } from '../language-client.ts';
import type { ResultsView } from '../messages.ts';
import type { Platform } from '../platform.ts';
import { asJudged, type Entry, withChanges } from './results.ts';
import { storedRequest } from './run-continue.ts';
import { showRunProgress } from './run-progress.ts';
import { startRunSession } from './run-session.ts';
import type { RunTexts } from './run-texts.ts';

/** A run of one experiment from the plan of a text. */
export interface RunRequest {
  readonly uri: vscode.Uri;
  readonly version: number;
  readonly text: string;
  readonly planned: NonNullable<PlanReply['planned']>;
  readonly experiment: string;
  /** Plugins whose kinds the plan uses. */
  readonly plugins: readonly PluginRef[];
  /** Imports, data files and plugins. Absent in a run that a version up to 0.4.0 has begun. */
  readonly inputs?: readonly RunInput[];
  /** For a quick run, what was left out. */
  readonly quick?: QuickRun;
  /** What is shown besides the status bar: the panel, a notification, or nothing. */
  readonly shows: 'panel' | 'progress' | 'nothing';
  /** For a run that goes on after a reload of the window, where it began again. */
  readonly continued?: string;
  /** Whether it follows a stepped number: the panel keeps its charts until the run has ended, if that is soon. */
  readonly isLive?: boolean;
}

export interface RunServices {
  /** The version of the extension. */
  readonly version: string;
  readonly platform: Platform;
  readonly history: RunStore;
  readonly texts: RunTexts;
  isPanelVisible(): boolean;
  /** Called after each change of the view, never before `startRun` has returned. */
  onChange(entry: Entry): void;
}

export interface StartedRun {
  readonly entry: Entry;
  /** The final view, also of a cancelled run. */
  readonly ended: Promise<ResultsView>;
  /** Adds the ended run to the history. Until then, the next window would continue it. */
  keep(last: ResultsView): Promise<void>;
}

/** ms after which the panel shows the progress of a live run. */
const HELD_BACK = 1500;

let nRuns = 0;

export function startRun(request: RunRequest, services: RunServices): StartedRun {
  const { platform, history, texts } = services;
  const { uri, experiment: name, text, inputs, planned, plugins, quick, shows, continued, isLive } = request;
  const index = planned.plan.experiments.findIndex((experiment) => experiment.name === name);
  if (index < 0) throw new Error(`there is no experiment \`${name}\` in this file any more`);
  const file = baseName(uri.path);
  const began = new Date();
  const id = `${began.getTime().toString(36)}-${++nRuns}`;
  texts.keep(id, uri, request);
  const ran = { plan: planned.plan, experiment: name, plugins, isStored: continued !== undefined };
  const stored = history.begin(id, storedRequest(request)).catch(() => {});
  let note = [quick?.note, continued].filter(Boolean).join(', ');
  const addNote = (measured: string): void => {
    note = note ? `${note}, ${measured}` : measured;
  };
  const noted = (view: ResultsView): ResultsView => ({
    ...view,
    file: baseName(entry.uri.path),
    run: id,
    ...(note && { note: view.note ? `${note}, ${view.note}` : note }),
    ...(quick && { isQuick: true }),
    ...(isLive && { isLive }),
  });

  const session = startRunSession({
    experiment: name,
    file,
    start: (...calls) => platform.run(ran, ...calls, addNote),
    reader: platform.read({
      experiment: planned.plan.experiments[index],
      claimPlaces: planned.places.experiments[index].claims,
      bodies: planned.places.bodies,
      origin: { syncline: services.version, file, ...(quick && { quick: true }) },
      urls: [String(uri)],
      ...(quick?.allSeeds !== undefined && { allSeeds: quick.allSeeds }),
      store: history.recordsOf(id),
    }),
    onChange: () => services.onChange(entry),
  });
  let isEarly = isLive === true;
  const entry: Entry = {
    uri,
    experiment: name,
    run: id,
    planned: { ...ran, bodies: planned.places.bodies },
    view() {
      const latest = { ...noted(session.view()), ...(entry.mark && { mark: entry.mark }) };
      const changes = texts.changesOf(id);
      return latest.state === 'running' ? withChanges(latest, changes) : asJudged(latest, entry.judged, changes);
    },
    cancel: session.cancel,
    stopPoint: session.stopPoint,
    running: session.running,
    progress: shows === 'nothing' ? undefined : showRunProgress(name, session, services.isPanelVisible),
    isHeldBack: () => isEarly && session.view().state === 'running',
  };
  if (isLive) {
    const timer = setTimeout(() => {
      isEarly = false;
      services.onChange(entry);
    }, HELD_BACK);
    void session.ended.then(() => clearTimeout(timer));
  }

  return {
    entry,
    ended: session.ended.then(noted),
    async keep(last) {
      void stored.then(() => history.end(id));
      const seconds = (Date.now() - began.getTime()) / 1000;
      const past = pastRun({ id, source: String(entry.uri), started: began, seconds, text, inputs, plugins }, last);
      // If the disk is full, only the history lacks the run.
      await history.put(past).catch((error: Error) => console.error(`the run is not kept: ${error.message}`));
      // Records are complete now, so that the results can follow edits, also those during the run.
      texts.touch(entry.uri);
    },
  };
}
