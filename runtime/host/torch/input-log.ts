/**
 * The inputs from which the PyTorch results of a stored run were computed. Only the Python process that has trained a point
 * knows the files that it has read, so the thread of the point appends them to a file of the store, before its record.
 */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import * as v from 'valibot';
import type { RunSpec } from '../../api/run.ts';
import type { TorchInputs } from '../../api/torch.ts';
import type { PointRunner } from '../../operations/run-point.ts';
import { modelsOf, torchInputs } from '../cache/torch-inputs.ts';
import { appendPlain } from '../files/plain-files.ts';
import { errorOf } from '../records/records-file.ts';
import { isModuleLine } from '../runs/module-log.ts';
import { parseJson } from '../runs/past-run.ts';

const FILE = 'syncline.inputLog';

const entrySchema = v.object({
  /** The hash of the model, which does not depend on where the project is. */
  model: v.string(),
  arguments: v.record(v.string(), v.unknown()),
  inputs: v.record(v.string(), v.string()),
});

export type LoggedInputs = v.InferOutput<typeof entrySchema>;

const written = new Set<string>();

/** To be called in the main thread before each experiment, and before its threads start. */
export function useInputLog(file: string | undefined): void {
  written.clear();
  setEnvironmentData(FILE, file ?? '');
}

/** `undefined` if the run is not stored. */
export const inputLogFile = (): string | undefined => (getEnvironmentData(FILE) as string | undefined) || undefined;

/** `known` are the inputs of a result from the cache. Inputs that Python cannot tell are logged as an invalid line. */
export function logInputs(spec: RunSpec, known?: readonly TorchInputs[]): void {
  const file = inputLogFile();
  const models = file ? modelsOf(spec) : [];
  if (!file || models.length === 0) return;
  const inputs = known ?? torchInputs(spec);
  for (const [i, { hash, given }] of models.entries()) {
    const line = `${JSON.stringify({ model: hash, arguments: given, inputs: inputs?.[i] })}\n`;
    if (!written.has(line) && errorOf(() => appendPlain(file, line)) === undefined) written.add(line);
  }
}

export const loggingInputs =
  (runPoint: PointRunner): PointRunner =>
  (spec) => {
    const result = runPoint(spec);
    if (result.ok) logInputs(spec);
    return result;
  };

/** `undefined` if the inputs of some results are unknown. */
export function readInputLog(text = ''): readonly LoggedInputs[] | undefined {
  const lines = new Set(
    text
      .split('\n')
      .slice(0, -1)
      .filter((line) => !isModuleLine(line)),
  );
  const entries = [...lines].flatMap((line) => parseJson(entrySchema, line) ?? []);
  return entries.length > 0 && entries.length === lines.size ? entries : undefined;
}
