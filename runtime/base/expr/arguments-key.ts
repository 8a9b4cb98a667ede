/** The key under which the result of a call is cached. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** Longer keys are hashed, so that a cache does not keep large arguments. */
const MAX_KEY_LENGTH = 1000;

/** `args` are plain data. Unlike JSON, the key distinguishes `-0`, infinities, NaN and `undefined`. */
export function argumentsKey(args: readonly unknown[]): string {
  const text = textOf(args);
  return text.length > MAX_KEY_LENGTH ? bytesToHex(sha256(utf8ToBytes(text))) : text;
}

function textOf(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
  if (Array.isArray(value)) return `[${value.map(textOf).join()}]`;
  if (!ArrayBuffer.isView(value)) return `{${Object.entries(value).map(textOf).join()}}`;
  const bytes = new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  return `${value.constructor.name}(${bytesToHex(sha256(bytes))})`;
}
