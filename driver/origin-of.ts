/** The origin that is stored with results, so that they can be reproduced. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ExperimentPlan } from '../runtime/api/plan.ts';
import type { Origin } from '../runtime/api/run.ts';
import { withFileAddresses } from '../runtime/base/files/file-addresses.ts';
import type { Environment } from './environment.ts';
import type { SweepOptions } from './sweep-options.ts';

export function originOf(file: string, { set = [], quick }: SweepOptions, { version, cwd }: Environment): Origin {
  const values = set.map(({ name, value }) => `${name}=${value}`);
  const relative = path.isAbsolute(file) ? path.relative(cwd, file) : file;
  return { syncline: version, file: relative, ...(values.length > 0 && { set: values }), ...(quick && { quick }) };
}

/** The plan to store: it names models and data by their paths from the file that was run. */
export function storedPlan(plan: ExperimentPlan, { file }: Origin, { cwd }: Environment): ExperimentPlan {
  const folder = pathToFileURL(path.dirname(path.resolve(cwd, file))).pathname;
  return withFileAddresses(plan, (address) =>
    address.startsWith('file:') ? path.posix.relative(folder, new URL(address).pathname) : address,
  );
}
