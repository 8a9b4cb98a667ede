/** The CRC-32 of ZIP and PNG files. Browsers and Node before 20.15 have no function for it. */

const POLYNOMIAL = 0xedb88320;

/** Entry `256 k + b` is the remainder of the byte `b` followed by `k` zero bytes, so that a step takes four bytes. */
const REMAINDERS = Int32Array.from({ length: 4 * 256 }, (_, index) => {
  const nBits = 8 * (1 + (index >> 8));
  let crc = index & 255;
  for (let bit = 0; bit < nBits; bit++) crc = (crc >>> 1) ^ (crc & 1 ? POLYNOMIAL : 0);
  return crc;
});

/** An unsigned 32-bit integer. */
export function crc32(bytes: Uint8Array): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let crc = ~0;
  let at = 0;
  for (; at + 4 <= bytes.length; at += 4) {
    crc ^= view.getInt32(at, true);
    crc =
      REMAINDERS[768 + (crc & 255)] ^
      REMAINDERS[512 + ((crc >>> 8) & 255)] ^
      REMAINDERS[256 + ((crc >>> 16) & 255)] ^
      REMAINDERS[crc >>> 24];
  }
  for (; at < bytes.length; at++) crc = (crc >>> 8) ^ REMAINDERS[(crc ^ bytes[at]) & 255];
  return ~crc >>> 0;
}
