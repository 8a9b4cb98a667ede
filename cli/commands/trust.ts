/** `syncline trust`: allows the plugins that a folder configures to be loaded, and its PyTorch models to run. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { orNotWritten } from '../../driver/system-errors.ts';
import { findConfig } from '../../runtime/host/plugins/config.ts';

const LIST = 'the list of trusted folders';

export interface TrustOptions {
  readonly revoke?: boolean;
  readonly list?: boolean;
}

/** The default is the folder of the nearest configuration. */
export function trust(folder: string | undefined, options: TrustOptions, environment: Environment): ExitCode {
  const { stdout, cwd, trust: store } = environment;
  if (options.list) {
    stdout.write(
      store
        .folders()
        .map((one) => `${one}\n`)
        .join(''),
    );
    return 0;
  }
  const config = findConfig(cwd);
  // Without one, `trust` in a home directory would allow the plugins of all folders below it.
  if (folder === undefined && !config && !options.revoke) {
    const message = `there is no \`syncline.config.json\` in \`${cwd}\` or above`;
    throw new UsageError(`${message}; name the folder to trust, such as \`syncline trust .\``);
  }
  const target = path.resolve(cwd, folder ?? (config ? path.dirname(config) : '.'));
  if (options.revoke) {
    if (!orNotWritten(LIST, () => store.revoke(target)))
      throw new UsageError(`\`${target}\` was not trusted; \`syncline trust --list\` shows the trusted folders`);
    stdout.write(`plugins and PyTorch models in ${target} will no longer be loaded\n`);
    return 0;
  }
  if (!existsSync(target)) throw new UsageError(`there is no folder \`${target}\``);
  orNotWritten(LIST, () => store.trust(target));
  stdout.write(`plugins and PyTorch models in ${target} will be loaded from now on\n`);
  return 0;
}
