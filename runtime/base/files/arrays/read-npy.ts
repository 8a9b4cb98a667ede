/** Reads an array in the format NPY of NumPy: numbers by rows or by columns, or a list of words. */
import { binaryText } from '../../text/binary-text.ts';
import { UnreadableFile } from '../unreadable-file.ts';
import { bytesOf, type NumberArray, type NumberType, numbered, productOf } from './number-array.ts';

declare const TextDecoder: new () => { decode(bytes: Uint8Array): string };

export const isNpy = (bytes: Uint8Array): boolean => binaryText(bytes.subarray(0, 6)) === '\x93NUMPY';

/** `end` is the index after its last byte. @throws UnreadableFile */
export function readNpy(bytes: Uint8Array): { readonly array: NumberArray; readonly end: number } {
  const from = bytes[6] >= 2 ? 12 : 10;
  const start = from + bytes.subarray(8, from).reduceRight((length, byte) => 256 * length + byte, 0);
  const head = binaryText(contentOf(bytes, 0, [start], 1).subarray(from));
  const [, order, letter, digits] = /'descr':\s*'([<>|=])(\w)(\d+)'/.exec(head) ?? [];
  const shape = (/'shape':\s*\(([^)]*)\)/.exec(head)?.[1].match(/\d+/g) ?? []).map(Number);
  const [type, isLittle, nSamples = 0] = [`${letter}${digits}`, order !== '>', shape[0]];
  if (/^([ui][1248]|f[248]|b1)$/.test(type)) {
    const size = bytesOf(type as NumberType);
    const stored = contentOf(bytes, start, shape, size);
    const content = /'fortran_order':\s*True/.test(head) ? byRows(stored, shape, size) : stored;
    return { array: { shape, type: type as NumberType, content, isLittle, nSamples }, end: start + stored.length };
  }
  if ((letter === 'U' || letter === 'S') && productOf(shape) === nSamples) {
    const size = (letter === 'U' ? 4 : 1) * Number(digits);
    const stored = contentOf(bytes, start, shape, size);
    const words = Array.from({ length: nSamples }, (_, i) =>
      wordIn(stored.subarray(i * size, (i + 1) * size), letter, isLittle),
    );
    return { array: { shape, type: 'f8', ...numbered(words), isLittle: true, nSamples }, end: start + stored.length };
  }
  const found = head.includes("'|O'") ? 'Python objects' : /'descr':\s*\[/.test(head) ? 'records' : 'other values';
  const unreadable = [
    `expected numbers, found ${found}`,
    'save `array.astype(float)`, or `astype(str)` for words',
  ] as const;
  return {
    array: { shape, type: 'u1', content: new Uint8Array(0), isLittle, nSamples, unreadable },
    end: bytes.length,
  };
}

/** The bytes of an array from `start` on. @throws UnreadableFile */
export function contentOf(bytes: Uint8Array, start: number, shape: readonly number[], size: number): Uint8Array {
  const [expected, found] = [productOf(shape) * size, Math.max(0, bytes.length - start)];
  if (found >= expected) return bytes.subarray(start, start + expected);
  const message = `expected ${expected} B for ${shape.join(' x ')} numbers, found ${found}`;
  throw new UnreadableFile(message, 'the file is incomplete: write or download it again');
}

/** Converts the order of Fortran, in which the first side varies fastest. */
function byRows(stored: Uint8Array, shape: readonly number[], size: number): Uint8Array {
  const content = new Uint8Array(stored.length);
  const strides = shape.map((_, side) => size * productOf(shape.slice(0, side)));
  const index = new Int32Array(shape.length);
  for (let to = 0, from = 0; to < content.length; to += size) {
    for (let k = 0; k < size; k++) content[to + k] = stored[from + k];
    for (let side = shape.length - 1; side >= 0; side--) {
      from += strides[side];
      if (++index[side] < shape[side]) break;
      from -= shape[side] * strides[side];
      index[side] = 0;
    }
  }
  return content;
}

/** `S` has the bytes of UTF-8, and `U` four bytes per character. */
function wordIn(bytes: Uint8Array, letter: 'U' | 'S', isLittle: boolean): string {
  if (letter === 'S') {
    // Bytes that are not UTF-8 stay as they are, so that different words remain different.
    const text = new TextDecoder().decode(bytes);
    return (text.includes('\uFFFD') ? binaryText(bytes) : text).replace(/\0+$/, '');
  }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const codes = Array.from({ length: bytes.length / 4 }, (_, i) => Math.min(view.getUint32(4 * i, isLittle), 0x10ffff));
  return codes
    .map((code) => String.fromCodePoint(code))
    .join('')
    .replace(/\0+$/, '');
}
