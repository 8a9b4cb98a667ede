/** The settings of a stored run: the values of its evaluated plan. Later versions must be able to read this format. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';

export const settingSchema = v.object({
  /** `optimizer`, `optimizer.lr`, `steps` */
  path: v.string(),
  /** Its distinct values over all points, sorted; numbers are in base units. Of a long list, only the first and the last. */
  values: v.array(v.union([v.number(), v.string()])),
  /** The length of a long list. */
  count: v.optional(v.number()),
  /** Identifies the setting if `values` do not. */
  hash: v.optional(v.string()),
  unit: v.optional(v.string()),
  /** For values that name a body or a file: the hash of its contents. */
  versions: v.optional(v.array(v.tuple([v.string(), v.string()]))),
  /** Whether the values are names of kinds. */
  isKind: v.optional(v.boolean()),
  isDefault: v.optional(v.boolean()),
});

export type RunSetting = v.InferOutput<typeof settingSchema>;

/** The setting that all others without a parent belong to. */
export const OPERATION = 'operation';
/** The setting that tells which combinations of the other values are run. */
export const POINTS = 'points';

export const shortHash = (text: string): string => bytesToHex(sha256(utf8ToBytes(text))).slice(0, 12);
