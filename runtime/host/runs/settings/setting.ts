/** The settings of a stored run: the values of its evaluated plan. Later versions must be able to read this format. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

export interface RunSetting {
  /** `optimizer`, `optimizer.lr`, `steps` */
  readonly path: string;
  /** Its distinct values over all points, sorted; numbers are in base units. Of a long list, only the first and the last. */
  readonly values: readonly (number | string)[];
  /** The length of a long list. */
  readonly count?: number;
  /** The other values of a long list, which filters search. */
  readonly between?: readonly (number | string)[];
  /** Identifies the setting if `values` do not. */
  readonly hash?: string;
  readonly unit?: string;
  /** For values that name a body or a file: the hash of its contents. */
  readonly versions?: readonly (readonly [name: string, hash: string])[];
  /** Whether the values are names of kinds. */
  readonly isKind?: boolean;
  readonly isDefault?: boolean;
  /** A default that other arguments override at all points, such as `dimension` beside a list of curvatures. */
  readonly isUnused?: boolean;
}

/** Checks what a list relies on. A schema would take a third of the time to list a thousand runs. */
export function isRunSetting(value: unknown): boolean {
  const { path, values, unit = '', versions = [], between = [] } = (value ?? {}) as Partial<RunSetting>;
  const isValue = (one: unknown): boolean => typeof one === 'number' || typeof one === 'string';
  const hasLists =
    Array.isArray(values) && values.every(isValue) && Array.isArray(versions) && versions.every(Array.isArray);
  return typeof path === 'string' && typeof unit === 'string' && hasLists && Array.isArray(between);
}

/** The setting that all others without a parent belong to. */
export const OPERATION = 'operation';
/** The setting that tells which combinations of the other values are run. */
export const POINTS = 'points';

export const shortHash = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 12);
