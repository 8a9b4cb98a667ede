/** Writes the resolution into a PNG, so that LaTeX and word processors give it its size. A canvas writes none. */
import { crc32 } from '../../../runtime/base/files/crc32.ts';

/** Characters of Base64 for the signature and the header chunk, 33 bytes, behind which the resolution belongs. */
const HEAD = 44;
const METRES_PER_INCH = 0.0254;

/** Both images are in Base64. */
export function withResolution(png: string, dotsPerInch: number): string {
  // Its 21 bytes are whole groups of Base64: length, name, dots in x and y, the unit (metres), and a checksum.
  const chunk = new Uint8Array(21);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, 9);
  chunk.set(new TextEncoder().encode('pHYs'), 4);
  for (const at of [8, 12]) view.setUint32(at, Math.round(dotsPerInch / METRES_PER_INCH));
  chunk[16] = 1;
  view.setUint32(17, crc32(chunk.subarray(4, 17)));
  return png.slice(0, HEAD) + btoa(String.fromCharCode(...chunk)) + png.slice(HEAD);
}
