/** The location and the size limit of the store for finished points. */
import { homedir } from 'node:os';
import { BYTES, sameDimension } from '../../base/units/dimension.ts';
import { parseQuantity } from '../../base/units/quantity.ts';
import { cachesFolder, FOLDER_VARIABLE } from './caches-folder.ts';
import type { StoreRequest } from './store-request.ts';

/** Bytes with their unit: `500 MB`. */
const LIMIT_VARIABLE = 'SYNCLINE_CACHE_LIMIT';

export const DEFAULT_LIMIT = 2 ** 30;

type Variables = Readonly<Record<string, string | undefined>>;

/** `undefined` if `SYNCLINE_CACHE` is `off`, which disables the store. */
export function storeOf(env: Variables, platform: NodeJS.Platform = process.platform): StoreRequest | undefined {
  const folder = cachesFolder(env, platform);
  return folder === undefined ? undefined : { folder, limit: limitOf(env[LIMIT_VARIABLE]) };
}

/** Settings of an editor. If one is empty, the environment variable is used. */
export interface CacheSettings {
  readonly folder: string;
  readonly limit: string;
}

/** A setting takes precedence over its variable. `~` is replaced here, because no shell does it. */
export function storeOfSettings({ folder, limit }: CacheSettings, env: Variables): StoreRequest | undefined {
  return storeOf({
    ...env,
    ...(folder && { [FOLDER_VARIABLE]: folder.replace(/^~(?=[/\\]|$)/, homedir()) }),
    ...(limit && { [LIMIT_VARIABLE]: limit }),
  });
}

/** Invalid values are ignored. */
function limitOf(text = ''): number {
  const found = parseQuantity(text);
  return found && sameDimension(found.unit.dimension, BYTES) ? found.value : DEFAULT_LIMIT;
}
