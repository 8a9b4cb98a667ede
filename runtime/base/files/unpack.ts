/** Unpacks files in gzip, bzip2 and Zstandard, and the entries of ZIP archives such as those of NumPy. */
import { crc32 } from './crc32.ts';
import { gunzip } from './gunzip.ts';
import { incompleteFile, UnreadableFile } from './unreadable-file.ts';

// Node and browsers have these.
declare const Response: new (body: object) => { readonly body: object; arrayBuffer(): Promise<ArrayBuffer> };
declare const TextDecoder: new () => { decode(bytes: Uint8Array): string };

export interface Entry {
  /** Empty unless it comes from an archive. */
  readonly name: string;
  readonly bytes: Uint8Array;
}

const startsWith = (bytes: Uint8Array, start: readonly number[]): boolean =>
  start.every((byte, i) => bytes[i] === byte);

/** A file that is not packed is its only entry. @throws UnreadableFile */
export async function unpack(bytes: Uint8Array): Promise<readonly Entry[]> {
  const format = FORMATS.find(({ start }) => startsWith(bytes, start));
  if (!format) return [{ name: '', bytes }];
  try {
    return await format.entriesOf(bytes);
  } catch (error) {
    throw error instanceof UnreadableFile ? error : incompleteFile(format.what);
  }
}

const FORMATS: readonly {
  readonly what: string;
  readonly start: readonly number[];
  entriesOf(bytes: Uint8Array): Promise<readonly Entry[]>;
}[] = [
  {
    what: 'a file compressed with gzip',
    start: [0x1f, 0x8b],
    entriesOf: async (bytes) => [{ name: '', bytes: await gunzip(bytes) }],
  },
  {
    what: 'a file compressed with Zstandard',
    start: [0x28, 0xb5, 0x2f, 0xfd],
    entriesOf: async (bytes) => [{ name: '', bytes: (await import('hyparquet-compressors')).decompressZstd(bytes) }],
  },
  { what: 'a file compressed with bzip2', start: [0x42, 0x5a, 0x68], entriesOf: entriesOfBzip2 },
  { what: 'a ZIP archive', start: [0x50, 0x4b], entriesOf: entriesOfArchive },
];

/** With pako, because `DecompressionStream` lacks this format before Node 20.12. */
async function inflate(bytes: Uint8Array): Promise<Uint8Array> {
  const { inflateRaw } = await import('pako');
  return inflateRaw(bytes);
}

async function entriesOfBzip2(bytes: Uint8Array): Promise<readonly Entry[]> {
  // @ts-expect-error: the package has no type declarations.
  const library: { default(stream: object): object } = await import('@openpgp/unbzip2-stream');
  const stream = library.default(new Response(bytes).body);
  return [{ name: '', bytes: new Uint8Array(await new Response(stream).arrayBuffer()) }];
}

/** B: the record at the end of an archive, and the longest comment after it. */
const [END_RECORD, LONGEST_COMMENT] = [22, 65_535];

async function entriesOfArchive(bytes: Uint8Array): Promise<readonly Entry[]> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let end = bytes.length - END_RECORD;
  while (view.getUint32(end, true) !== 0x06054b50) {
    if (--end < bytes.length - END_RECORD - LONGEST_COMMENT) throw new Error('expected the directory of an archive');
  }
  const entries: Entry[] = [];
  const directory = view.getUint32(end + 16, true);
  const directoryEnd = directory + view.getUint32(end + 12, true);
  // The directory at the end has the sizes, which the entries themselves can leave out.
  for (let at = directory; at < directoryEnd; ) {
    const [method, size, nameLength] = [
      view.getUint16(at + 10, true),
      view.getUint32(at + 20, true),
      view.getUint16(at + 28, true),
    ];
    const start = view.getUint32(at + 42, true);
    const from = start + 30 + view.getUint16(start + 26, true) + view.getUint16(start + 28, true);
    const packed = bytes.subarray(from, from + size);
    const name = new TextDecoder().decode(bytes.subarray(at + 46, at + 46 + nameLength));
    // The checksum does not cover the name, which decides whether an array has labels or test samples.
    const localName = new TextDecoder().decode(
      bytes.subarray(start + 30, start + 30 + view.getUint16(start + 26, true)),
    );
    if (name !== localName) throw new Error('expected the same name in the entry and in the directory');
    const content = method === 0 ? packed : await inflate(packed);
    if (crc32(content) !== view.getUint32(at + 16, true)) {
      const message = `expected an intact archive, found a wrong checksum for \`${name}\``;
      throw new UnreadableFile(message, 'write or download the file again');
    }
    entries.push({ name, bytes: content });
    at += 46 + nameLength + view.getUint16(at + 30, true) + view.getUint16(at + 32, true);
  }
  if (entries.length < view.getUint16(end + 10, true)) throw new Error('expected all entries in the directory');
  return entries;
}
