/** Reads a log of any program. Bytes that are no text are passed over, as in the editor. */
import path from 'node:path';
import type { Environment } from '../../driver/environment.ts';
import { textOf } from '../../driver/load-file.ts';
import { dataText } from '../../runtime/base/text/data-text.ts';
import { decodeText, TextError } from '../../runtime/base/text/decode-text.mjs';
import { readText } from '../../runtime/host/files/read-text.ts';

/** `-` is standard input. @throws UsageError */
export async function readLog(file: string, { cwd, input }: Environment): Promise<string> {
  const reading = file === '-' ? input().then(decodeText) : readText(path.resolve(cwd, file));
  const text = await textOf(
    file,
    reading.catch((error: unknown) => {
      if (error instanceof TextError && error.text !== undefined) return error.text;
      throw error;
    }),
  );
  return dataText(text);
}
