/** SHA-256 for code that also runs in browsers. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

interface NodeGlobals {
  readonly process?: {
    /** Since Node 20.16. */
    getBuiltinModule?(name: 'node:crypto'): {
      createHash(name: 'sha256'): { update(text: string): { digest(encoding: 'hex'): string } };
    };
  };
}

/** From this length on, as with data files, the native hash saves more time than loading it takes. */
const MIN_NATIVE_LENGTH = 50_000;

/** The hash of the UTF-8 encoding, in hexadecimal digits. */
export function hashText(text: string): string {
  const native =
    text.length >= MIN_NATIVE_LENGTH && (globalThis as NodeGlobals).process?.getBuiltinModule?.('node:crypto');
  return native ? native.createHash('sha256').update(text).digest('hex') : bytesToHex(sha256(utf8ToBytes(text)));
}
