/**
 * Decodes all files of users: experiments, imports, tables, logs, networks, configurations and plugins. Accepts UTF-8
 * and UTF-16, with or without a byte-order mark, and other encodings if the bytes are unambiguous. Otherwise the error
 * names what was found. This file is JavaScript, because the module hooks of plugins cannot load TypeScript.
 */

const SAVE_AS_UTF8 = 'save it with the encoding UTF-8';

/** The bytes cannot be decoded with certainty. `message` does not include the name of the file. */
export class TextError extends Error {
  /**
   * @param {string} found Follows "expected text in UTF-8, found".
   * @param {string} [hint]
   * @param {string} [text]
   */
  constructor(found, hint = SAVE_AS_UTF8, text) {
    super(`expected text in UTF-8, found ${found}`);
    this.name = 'TextError';
    /** How to fix it. */
    this.hint = hint;
    /** The text as far as it can be decoded, for readers that skip unknown lines anyway. */
    this.text = text;
  }

  /**
   * The complete sentence.
   * @param {string} file Name of the file for the user.
   * @returns {string}
   */
  about(file) {
    return `${this.message} in \`${file}\``;
  }
}

/**
 * Returns the text without byte-order marks.
 * @param {Uint8Array} bytes
 * @returns {string}
 * @throws {TextError}
 */
export function decodeText(bytes) {
  return textIn(bytes).replace(/^\uFEFF+/, '');
}

/**
 * Whether `decodeText` has found text in a code page that it cannot identify.
 * @param {unknown} error
 */
export const isCodePageError = (error) => error instanceof TextError && error.text !== undefined;

/** Python's names of encodings that the Encoding Standard lacks, without hyphens and underscores. */
const PYTHON_NAMES = new Map([
  ['utf8sig', 'utf-8'],
  ['utf16', 'utf-16le'],
  ['utf16le', 'utf-16le'],
  ['utf16be', 'utf-16be'],
  ['macroman', 'macintosh'],
  ['cp932', 'shift_jis'],
  ['cp936', 'gbk'],
  ['cp949', 'euc-kr'],
  ['cp950', 'big5'],
]);

/**
 * The name of an encoding in the WHATWG Encoding Standard; `undefined` if it is unknown.
 * @param {string} name
 * @returns {string | undefined}
 */
export function standardEncoding(name) {
  const joined = name.toLowerCase().replace(/[-_ ]/g, '');
  for (const label of [name.replaceAll('_', '-'), PYTHON_NAMES.get(joined) ?? joined]) {
    try {
      return new TextDecoder(label).encoding;
    } catch {
      // Tries the next spelling.
    }
  }
  return undefined;
}

/** The bytes 0x80 to 0x9f of Windows-1252, which some versions of Node decode as control characters. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/**
 * Decodes bytes in a given encoding, without a byte-order mark.
 * @param {Uint8Array} bytes
 * @param {string} name
 * @returns {string}
 * @throws {TypeError} if the bytes are invalid in this encoding.
 */
export function decodeAs(bytes, name) {
  const encoding = standardEncoding(name) ?? name;
  const isBigEndian = encoding === 'utf-16le' && bytes[0] === 0xfe && bytes[1] === 0xff;
  const text = new TextDecoder(isBigEndian ? 'utf-16be' : encoding, { fatal: true }).decode(bytes);
  if (encoding !== 'windows-1252') return text;
  return text.replace(/^\xef\xbb\xbf/, '').replace(/[\x80-\x9f]/g, (sign) => WINDOWS_1252[sign.charCodeAt(0) - 0x80]);
}

/** @param {Uint8Array} bytes */
function textIn(bytes) {
  const packed = PACKED.find(({ start }) => [...start].every((sign, i) => bytes[i] === sign.charCodeAt(0)));
  if (packed) throw new TextError(packed.found, packed.hint);
  if (ZIP.every((byte, i) => bytes[i] === byte)) throw zipped(bytes);
  const mark = (bytes[0] << 8) | bytes[1];
  if (mark === 0xfffe || mark === 0xfeff) return markedText(bytes, mark === 0xfffe);
  const text = decoded(bytes, 'utf-8');
  if (bytes.includes(0)) return textWithZeros(bytes, text);
  return text ?? declaredText(bytes) ?? oneByteText(bytes);
}

const AS_CSV = 'save a sheet as CSV UTF-8';
const AS_TEXT = 'save it as plain text in UTF-8';
const UNPACK = 'unpack it';

/**
 * Files that contain text in another format, by their first bytes. Users often select them instead of the text itself.
 */
const PACKED = [
  {
    start: '\xd0\xcf\x11\xe0',
    found: 'a document of an early Excel or Word',
    hint: `${AS_CSV}, or the document as plain text`,
  },
  { start: '{\\rtf', found: 'a rich-text document', hint: AS_TEXT },
  { start: '%PDF-', found: 'a PDF document', hint: AS_TEXT },
  { start: 'PAR1', found: 'a Parquet file', hint: 'save it as CSV, in pandas with `to_csv`' },
  { start: '\x1f\x8b', found: 'a gzip archive', hint: UNPACK },
  { start: 'BZh', found: 'a bzip2 archive', hint: UNPACK },
  { start: '\xfd7zXZ', found: 'an xz archive', hint: UNPACK },
  { start: '\x28\xb5\x2f\xfd', found: 'a Zstandard archive', hint: UNPACK },
];

const ZIP = [0x50, 0x4b, 3, 4];

/** Documents that are zip archives, by the name of a file or type that they contain. */
const ZIPPED = [
  { part: 'xl/', found: 'an Excel workbook', hint: AS_CSV },
  { part: 'word/', found: 'a Word document', hint: AS_TEXT },
  { part: 'opendocument.spreadsheet', found: 'a LibreOffice spreadsheet', hint: AS_CSV },
  { part: 'opendocument.text', found: 'a LibreOffice document', hint: AS_TEXT },
  { part: 'Index/', found: 'a document of Numbers or Pages', hint: 'export it as CSV, or as plain text' },
];

/** @param {Uint8Array} bytes */
function zipped(bytes) {
  const names = new TextDecoder('latin1').decode(bytes);
  const { found, hint } = ZIPPED.find(({ part }) => names.includes(part)) ?? { found: 'a zip archive', hint: UNPACK };
  return new TextError(found, hint);
}

/**
 * `undefined` if the bytes are invalid in this encoding.
 * @param {Uint8Array} bytes
 * @param {string} encoding
 */
function decoded(bytes, encoding) {
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * @param {Uint8Array} bytes
 * @param {boolean} isLittle The low byte of each character comes first.
 */
function markedText(bytes, isLittle) {
  if (isLittle && bytes[2] === 0 && bytes[3] === 0) throw new TextError('UTF-32');
  const text = decoded(bytes, isLittle ? 'utf-16le' : 'utf-16be');
  if (text === undefined || NO_TEXT.test(text))
    throw new TextError('UTF-16 that is cut off or mixed with another encoding');
  return text;
}

/**
 * Decodes text with zero bytes. UTF-16 without a byte-order mark has one in each ASCII character, from the beginning.
 * Later zero bytes come from fixed-length fields, from logs that were truncated while they were written, or from UTF-16
 * that `>>` of PowerShell has appended; these bytes are removed.
 * @param {Uint8Array} bytes
 * @param {string | undefined} plain The bytes as UTF-8.
 */
function textWithZeros(bytes, plain) {
  const rest = plain?.replaceAll('\0', '');
  const isPlain = rest !== undefined && !NO_TEXT.test(rest);
  if (isPlain && bytes.indexOf(0) >= 8) return rest;
  const nAtOdd = bytes.reduce((n, byte, i) => (byte === 0 ? n + (i % 2) : n), 0);
  const nZeros = bytes.reduce((n, byte) => (byte === 0 ? n + 1 : n), 0);
  const wide = decoded(bytes, 2 * nAtOdd > nZeros ? 'utf-16le' : 'utf-16be');
  if (wide !== undefined && !NO_TEXT.test(wide)) return wide;
  if (isPlain) return rest;
  throw new TextError('other bytes');
}

/** Control characters that do not occur in text. The escape character is allowed, because logs contain colours. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what tells text from other bytes
const NO_TEXT = /[\0-\x08\x0e-\x1a\x1c-\x1f\ufffe\uffff]/;

/**
 * Uses the encoding that an XML declaration names.
 * @param {Uint8Array} bytes
 */
function declaredText(bytes) {
  const start = String.fromCharCode(...bytes.subarray(0, 200));
  const encoding = /^<\?xml[^>]*\sencoding\s*=\s*["']([\w.:-]+)["']/.exec(start)?.[1];
  return encoding && decoded(bytes, encoding);
}

const PAGES = [1250, 1251, 1252, 1253, 1254, 1255, 1256, 1257, 1258].map((page) => `windows-${page}`);

/**
 * Decodes Windows code pages, which do not identify themselves. Characters such as `µ` and `±` are the same in all of
 * them, but letters differ: `è` in one is `č` in another. The text is only accepted if all code pages agree.
 * @param {Uint8Array} bytes
 */
function oneByteText(bytes) {
  const occurs = new Uint8Array(256);
  for (let i = 0; i < bytes.length; i++) occurs[bytes[i]] = 1;
  const different = Uint8Array.from(occurs.keys()).filter((byte) => occurs[byte]);
  const isUnambiguous = new Set(PAGES.map((page) => decoded(different, page))).size === 1;
  const text = isUnambiguous ? decoded(bytes, PAGES[0]) : undefined;
  if (text !== undefined) return text;
  if (different.some((byte) => byte < 0x20 && (byte < 0x09 || byte > 0x0d))) throw new TextError('other bytes');
  const before = bytes.subarray(
    0,
    bytes.findIndex((byte) => byte >= 0x80),
  );
  const line = before.filter((byte) => byte === 0x0a).length + 1;
  const hint = `${SAVE_AS_UTF8}; line ${line} has the first character that is not`;
  throw new TextError('a code page such as Windows-1252 or GBK', hint, new TextDecoder().decode(bytes));
}
