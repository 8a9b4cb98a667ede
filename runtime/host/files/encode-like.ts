/** Encodes a changed text in the encoding of its file, with the same byte-order mark. */
import { decodeText } from '../../base/text/decode-text.mjs';

type Encode = (text: string) => Buffer;

const UNICODE: readonly Encode[] = [
  (text) => Buffer.from(text, 'utf8'),
  (text) => Buffer.from(text, 'utf16le'),
  (text) => Buffer.from(text, 'utf16le').swap16(),
];

/**
 * `changed` may add only ASCII characters. Returns `undefined` if no encoding reproduces `original`, as in a file that
 * mixes two.
 */
export function encodeLike(original: Uint8Array, changed: string): Uint8Array | undefined {
  const text = decodeText(original);
  for (const encode of UNICODE) {
    const nMarks = (original.length - encode(text).length) / encode('\uFEFF').length;
    const marks = '\uFEFF'.repeat(Math.max(0, nMarks));
    if (encode(marks + text).equals(original)) return encode(marks + changed);
  }
  if (text.length !== original.length) return undefined;
  // Node cannot encode Windows code pages, but the file shows the byte of each of its characters.
  const bytes = new Map([...text].map((character, i) => [character, original[i]]));
  return Uint8Array.from(changed, (character) => bytes.get(character) ?? character.charCodeAt(0));
}
