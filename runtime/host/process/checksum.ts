/** A checksum that is fast enough for megabytes at each start. It is only comparable within one version of Node. */
import zlib from 'node:zlib';

/** An unsigned 32-bit integer. `bytes` must start at a multiple of four in their buffer. */
export const checksumOf = (bytes: Uint8Array): number => (zlib.crc32 ?? hashOfWords)(bytes);

/** For Node before 20.15, which has no `crc32`. The hashes of `node:crypto` take several times as long. */
export function hashOfWords(bytes: Uint8Array): number {
  const words = new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length >>> 2);
  let hash = bytes.subarray(words.byteLength).reduce((rest, byte) => (rest << 8) | byte, 1);
  for (let i = 0; i < words.length; i++) hash = Math.imul(hash ^ (hash >>> 15) ^ words[i], 0x01000193);
  return hash >>> 0;
}
