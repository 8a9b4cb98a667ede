/** Decides which results of a stored run its continuation reuses. The cache plays no part in this. */
import { fileURLToPath } from 'node:url';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { SummaryRecord } from '../../runtime/api/run.ts';
import { isTorchValue, type TorchFile, torchFileIn } from '../../runtime/api/torch.ts';
import { decodeRecords } from '../../runtime/base/records/decode.ts';
import { readPlain } from '../../runtime/host/files/plain-files.ts';
import { experimentOf } from '../../runtime/host/records/read-results.ts';
import { hasStoredPoints } from '../../runtime/host/runs/has-stored-points.ts';
import { changedPaths, hashesOf, type PastRun } from '../../runtime/host/runs/past-run.ts';
import type { ProjectStore } from '../../runtime/host/runs/project-store.ts';
import { otherVersionNotice } from '../../runtime/host/runs/restart-notice.ts';
import { systemOf } from '../../runtime/host/runs/run-sources.ts';
import { readInputLog } from '../../runtime/host/torch/input-log.ts';
import { hasSavedWeights } from '../../runtime/host/torch/saved-weights.ts';
import { count } from '../count.ts';
import type { Environment } from '../environment.ts';

export interface Continuation {
  readonly store: ProjectStore;
  readonly original: PastRun;
  /** Its records. */
  readonly text: string;
  /** The experiment as it is planned now, and the URL of its file, which may be a copy. */
  readonly experiment: Experiment;
  readonly source: string;
  /** The inputs as they are now. */
  readonly inputs: PastRun['inputs'];
  /** See `CurrentInputs`. */
  readonly changedPlugin?: string;
  originalOf(copied: string): string;
}

export interface FinishedWork {
  readonly finished: readonly SummaryRecord[];
  /** A sentence, if some stored results are not reused. */
  readonly whyAgain?: string;
}

export async function finishedWork(continuation: Continuation, environment: Environment): Promise<FinishedWork> {
  const { original, text, experiment, changedPlugin, originalOf } = continuation;
  const results = decodeRecords(text).filter((record) => record.type === 'summary');
  if (results.length === 0) return { finished: [] };
  const otherVersion = otherVersionNotice(text, environment.version);
  if (otherVersion) return { finished: [], whyAgain: otherVersion };
  const change = changedPlugin
    ? `${changedPlugin} has changed`
    : (changedPlan(continuation) ?? (await changedModelInput(continuation, environment)));
  if (change) return { finished: [], whyAgain: `${change}, so its points are computed again` };
  const files = [
    ...modelsIn(experiment).map(({ uri }) => originalOf(fileURLToPath(uri))),
    fileURLToPath(original.source),
  ];
  const finished = results.filter((result) => hasSavedWeights(result, files));
  const nLost = results.length - finished.length;
  return nLost === 0
    ? { finished }
    : { finished, whyAgain: `the weights of ${count(nLost, 'result')} are missing, and are trained again` };
}

function changedPlan({ original, text, experiment, source, inputs }: Continuation): string | undefined {
  const [header] = decodeRecords(text.slice(0, text.indexOf('\n') + 1));
  const stored = header?.type === 'header' ? experimentOf(header)?.experiment : undefined;
  if (stored && hasStoredPoints(stored, experiment, source)) return undefined;
  const [changed = 'one of its inputs'] = changedPaths(hashesOf(original), hashesOf({ inputs }));
  return `${changed} has changed`;
}

async function changedModelInput(
  { store, original, experiment }: Continuation,
  { torch }: Environment,
): Promise<string | undefined> {
  const models = modelsIn(experiment);
  if (models.length === 0) return undefined;
  const unknown = 'the inputs of its model are unknown';
  const logged = readInputLog(readPlain(store.fileOf(original.id, 'inputs')));
  if (!logged || !torch) return unknown;
  for (const { model, arguments: given, inputs } of logged) {
    const uri = models.find(({ hash }) => hash === model)?.uri;
    const changed =
      uri && (await torch.call(uri, 'changedInput', { arguments: given, stored: inputs }).catch(() => undefined));
    if (changed !== null) return changed ? `${changed} has changed` : unknown;
  }
  return undefined;
}

function modelsIn(part: unknown): TorchFile[] {
  if (isTorchValue(part)) return [torchFileIn(part)];
  return typeof part === 'object' && part !== null ? Object.values(part).flatMap(modelsIn) : [];
}

/** `PastRun.reusedFrom` for a run that reuses the results of `original` here. */
export function reusedFrom(original: PastRun, version: string): PastRun['reusedFrom'] {
  const { versions: now = {}, host } = systemOf(version);
  const { node = now.node, platform = now.platform } = original.versions ?? {};
  const changes = [
    node !== now.node && `Node ${node}`,
    platform !== now.platform && platform,
    (original.host ?? host) !== host && `the machine ${original.host}`,
  ];
  const all = new Set([...(original.reusedFrom ?? []), ...changes.filter((change) => change !== false)]);
  return all.size > 0 ? [...all] : undefined;
}
