/**
 * The columns of a Parquet file as arrays with their names. A sample is a list of numbers, or an image in PNG or JPEG.
 */
import { bytesIn, type NumberArray, type NumberType, numbered, productOf } from '../arrays/number-array.ts';
import { UnreadableFile } from '../unreadable-file.ts';
import { decodeImage } from './decode-image.ts';
import type { ParquetColumn, ParquetFile } from './open-parquet.ts';

const TYPES = { u1: Uint8Array, f4: Float32Array, f8: Float64Array } as const;
const OF_PRECISION = { byte: 'u1', single: 'f4', double: 'f8' } as const;

/** Images that are unpacked at the same time. */
const AT_ONCE = 64;
/** B of a column. */
const LARGEST = 2 ** 31;

interface Sample {
  readonly numbers: ArrayLike<number>;
  readonly sides: readonly number[];
}

/** Columns of samples come first. @throws UnreadableFile */
export async function parquetArrays(file: ParquetFile): Promise<readonly NumberArray[]> {
  const { columns, nRows, rows } = file;
  const [first = {}] = nRows > 0 ? await rows(0, 1) : [];
  const ofSamples = columns.filter(({ name }) => Array.isArray(first[name]) || imageIn(first[name]));
  if (ofSamples.length === 0) {
    const found = columns.map(({ name }) => `\`${name}\``).join(', ');
    const message = `expected rows with a list of numbers or an image, found ${nRows} rows of ${found}`;
    throw new UnreadableFile(message, nRows > 0 ? '`fromCsv` reads Parquet files with a column for each feature' : '');
  }
  const common = { nSamples: nRows, isLittle: true };
  const arrays: NumberArray[] = [];
  for (const column of ofSamples) {
    const { name } = column;
    try {
      arrays.push({ ...common, ...(await samplesOf(file, column, first[name])), name });
    } catch (error) {
      if (!(error instanceof UnreadableFile)) throw error;
      const unreadable = [error.message, error.hint] as const;
      arrays.push({ ...common, type: 'u1', shape: [nRows, 2], content: new Uint8Array(0), unreadable, name });
    }
  }
  for (const { name } of columns.filter((one) => first[one.name] === null || typeof first[one.name] !== 'object')) {
    const values = (await rows(0, nRows, [name])).map((row) => row[name]);
    arrays.push({ ...common, type: 'f8', shape: [nRows], ...numbered(values), name });
  }
  return arrays;
}

async function samplesOf(
  { nRows, groups, rows }: ParquetFile,
  { name, precision }: ParquetColumn,
  first: unknown,
): Promise<Pick<NumberArray, 'type' | 'shape' | 'content' | 'sides'>> {
  const isImage = imageIn(first) !== undefined;
  const type: NumberType = isImage ? 'u1' : OF_PRECISION[precision];
  const { sides } = await sampleOf(first, name, 0);
  const size = productOf(sides);
  if (nRows * size * TYPES[type].BYTES_PER_ELEMENT > LARGEST) {
    const message = `expected at most 2 GiB of samples, found ${nRows} samples of ${sides.join(' x ')} numbers in \`${name}\``;
    throw new UnreadableFile(message, 'write a file with fewer or smaller samples');
  }
  const all = new TYPES[type](nRows * size);
  let row = 0;
  // A group of rows at a time, because the library makes an object of every number.
  for (const count of groups) {
    const values = (await rows(row, row + count, [name])).map((one) => one[name]);
    for (let from = 0; from < count; from += AT_ONCE) {
      const part = values.slice(from, from + AT_ONCE).map((value, i) => sampleOf(value, name, row + i));
      for (const sample of await Promise.all(part)) {
        const numbers = isImage && sides[2] === 3 && sample.sides[2] === 1 ? inColour(sample.numbers) : sample.numbers;
        if (numbers.length !== size || (isImage && sample.sides[0] !== sides[0])) {
          const [expected, found] = [sides, sample.sides].map((shape) => shape.join(' x '));
          const message = `expected ${expected} numbers in row ${row + 1} of \`${name}\`, as in the first, found ${found}`;
          throw new UnreadableFile(message, 'write samples of one size');
        }
        all.set(numbers, size * row++);
      }
    }
  }
  return { type, shape: isImage ? [nRows, size] : [nRows, ...sides], content: bytesIn(all), ...(isImage && { sides }) };
}

/** Data sets of photos have some grey ones. */
const inColour = (grey: ArrayLike<number>): Uint8Array =>
  Uint8Array.from({ length: 3 * grey.length }, (_, i) => grey[Math.floor(i / 3)]);

/** The data sets of Hugging Face have records with the bytes and the path of a file. */
function imageIn(value: unknown): Uint8Array | undefined {
  const bytes = (value as { readonly bytes?: unknown } | null | undefined)?.bytes ?? value;
  return bytes instanceof Uint8Array ? bytes : undefined;
}

async function sampleOf(value: unknown, name: string, row: number): Promise<Sample> {
  const image = imageIn(value);
  if (image) {
    const { pixels, sides } = await decodeImage(image);
    return { numbers: pixels, sides };
  }
  const sides: number[] = [];
  for (let list = value; Array.isArray(list); list = list[0]) sides.push(list.length);
  const items: readonly unknown[] = Array.isArray(value) ? (sides.length > 1 ? value.flat(3) : value) : [value];
  const wrong = items.findIndex((item) => !['number', 'bigint', 'boolean'].includes(typeof item));
  if (wrong < 0) return { numbers: items.map(Number), sides };
  const found = typeof items[wrong] === 'string' ? 'words' : 'a missing value';
  throw new UnreadableFile(`expected numbers in row ${row + 1} of \`${name}\`, found ${found}`);
}
