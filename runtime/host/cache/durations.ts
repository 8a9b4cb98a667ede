/** How long recent experiments took on this machine. They are one file in the cache, which is cleared with it. */
import path from 'node:path';
import * as v from 'valibot';
import { type Experiment, estimatedPart } from '../../api/plan.ts';
import { canonicalJson } from '../../operations/content-id.ts';
import { readPlain, writePlain } from '../files/plain-files.ts';
import { rootOf } from './files.ts';
import { sha256 } from './sha256.ts';

const MAX_DURATIONS = 500;

const schema = v.array(v.object({ name: v.string(), key: v.string(), seconds: v.number() }));

/** `name` is the name of the experiment, `key` its `durationKey`, and `seconds` the wall time of its last run. */
export type Duration = v.InferOutput<typeof schema>[number];

export const durationsFile = (folder: string): string => path.join(rootOf(folder), 'durations.json');

const keys = new WeakMap<Experiment, string>();

/** Equal for experiments that compute the same runs, whatever their titles, charts and claims. */
export function durationKey(experiment: Experiment): string {
  const key = keys.get(experiment) ?? sha256(canonicalJson(estimatedPart(experiment))).slice(0, 16);
  keys.set(experiment, key);
  return key;
}

/** Latest first. A missing or damaged file has none. */
export function readDurations(folder: string): readonly Duration[] {
  try {
    return v.parse(schema, JSON.parse(readPlain(durationsFile(folder)) ?? '[]'));
  } catch {
    return [];
  }
}

/** Returns a function that saves the time since this call. `clock` is in ms. */
export function startDuration(folder: string, experiment: Experiment, clock: { now(): number }): () => void {
  const started = clock.now();
  return () => saveDuration(folder, experiment, (clock.now() - started) / 1000);
}

/** Of two processes that save at the same moment, one may lose its entry. */
function saveDuration(folder: string, experiment: Experiment, seconds: number): void {
  const latest = { name: experiment.name, key: durationKey(experiment), seconds: Number(seconds.toPrecision(3)) };
  const others = readDurations(folder).filter(({ name, key }) => name !== latest.name || key !== latest.key);
  try {
    writePlain(durationsFile(folder), JSON.stringify([latest, ...others].slice(0, MAX_DURATIONS)));
  } catch {
    // `whyNotKept` reports a cache that cannot be written.
  }
}
