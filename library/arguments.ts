/** Checks the arguments of a call, and loads its source. */

import { type Environment, UsageError } from '../driver/environment.ts';
import { type LoadedFile, loadFile } from '../driver/load-file.ts';
import { withPlugins } from '../driver/with-plugins.ts';
import type { Setting } from '../language/override.ts';
import { type Call, inSession } from './session.ts';
import { SynclineError } from './syncline-error.ts';
import type { CheckOptions, Source } from './types.ts';

/** Loads the source and calls `use`. */
export async function opened<T>(
  source: Source,
  { set = {}, plugins = [], cwd = process.cwd() }: CheckOptions,
  signal: AbortSignal,
  experiment: string | undefined,
  use: (loaded: LoadedFile, environment: Environment) => Promise<T>,
): Promise<T> {
  const { file, text } = partsOf(source);
  const settings = settingsOf(set);
  return inCall({ cwd, text, signal }, async (bare) => {
    const environment = await withPlugins(bare, plugins, [file]);
    return use(await loadFile(file, environment, settings, experiment), environment);
  });
}

/** Converts usage errors of the command line to `SynclineError`. */
export async function inCall<T>(call: Call, use: (environment: Environment) => Promise<T>): Promise<T> {
  try {
    return await inSession(call, use);
  } catch (error) {
    throw error instanceof UsageError ? new SynclineError(error.message) : error;
  }
}

/** A text is passed like standard input of the command line. */
function partsOf(source: Source): { readonly file: string; readonly text?: string } {
  if (typeof source !== 'string') return 'text' in source ? { file: '-', text: source.text } : source;
  return /[\n{]/.test(source) ? { file: '-', text: source } : { file: source };
}

export function expectWhole(name: string, value: number | undefined, least: number): void {
  if (value === undefined || (Number.isSafeInteger(value) && value >= least)) return;
  throw new SynclineError(`\`${name}\` takes an integer of at least ${least}, found ${value}`);
}

export function settingsOf(set: CheckOptions['set'] = {}): readonly Setting[] {
  for (const [name, value] of Object.entries(set)) {
    const wrong = [value].flat().find((one) => typeof one === 'number' && !Number.isFinite(one));
    if (wrong !== undefined) throw new SynclineError(`\`${name}\` takes finite numbers, found ${wrong}`);
  }
  return Object.entries(set).map(([name, value]) => ({
    name,
    value: Array.isArray(value) ? `[${value.join(', ')}]` : String(value),
  }));
}
