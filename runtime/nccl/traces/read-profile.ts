/** Reads the files of PyTorch's profiler, plain or gzip, and writes their profile as the text that plans contain. */
import { FileError } from '../../base/files/file-error.ts';
import { gunzipChunks } from '../../base/files/gunzip.ts';
import { type Profile, profileOf } from './profile.ts';
import { createTraceReader, isTrace, type RankTrace } from './read-trace.ts';

// Node and browsers have these.
declare function setTimeout(call: (value?: unknown) => void, ms: number): unknown;
declare const TextDecoder: new () => { decode(bytes: Uint8Array, options: { stream: boolean }): string };

export interface TraceFile {
  readonly name: string;
  /** The bytes as they are stored. */
  readonly bytes: Uint8Array;
}

/** B that are decoded at once, in about 20 ms. */
const PIECE = 2 ** 19;
/** Characters in which a trace shows that it is one. */
const HEAD = 2 ** 13;

/** Lets the language server answer requests while it reads large traces. */
const pause = (): Promise<unknown> => new Promise((resolve) => setTimeout(resolve, 0));

async function* piecesOf(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
  try {
    for await (const chunk of isGzip ? gunzipChunks(bytes) : [bytes]) {
      for (let at = 0; at < chunk.length; at += PIECE) {
        if (at > 0) await pause();
        yield chunk.subarray(at, at + PIECE);
      }
    }
  } catch {
    throw new FileError(1, 'the file is damaged or truncated, and cannot be decompressed', 'copy it again');
  }
}

/** `undefined` for a file that is no trace. @throws FileError with the name of the file */
export async function readTraceFile({ name, bytes }: TraceFile): Promise<RankTrace | undefined> {
  const [decoder, reader] = [new TextDecoder(), createTraceReader()];
  let head = '';
  try {
    for await (const piece of piecesOf(bytes)) {
      const text = decoder.decode(piece, { stream: true });
      if (head.length < HEAD) head += text.slice(0, HEAD);
      if (head.length >= HEAD && !isTrace(head.slice(0, HEAD))) return undefined;
      reader.push(text);
    }
    return isTrace(head) ? reader.finish() : undefined;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new FileError(1, `\`${name}\`: ${error.message}`, error.hint);
  }
}

/** Names of files that the profiler and its handlers write. */
export const isTraceName = (name: string): boolean => /\.json(?:\.gz)?$|\.gz$/i.test(name);

const BEGINS = '{"profile":';

/** The profile of these files as text; an error is part of it, to be reported with the parameter. */
export async function keepOfTraces(files: AsyncIterable<TraceFile>): Promise<string> {
  try {
    const traces: RankTrace[] = [];
    for await (const file of files) {
      const trace = await readTraceFile(file);
      if (trace) traces.push(trace);
    }
    if (traces.length === 0) throw noTrace();
    await pause();
    const profile = profileOf(traces);
    await pause();
    return `${BEGINS}${JSON.stringify(profile)}}`;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return `${BEGINS}null,"problem":${JSON.stringify({ message: error.message, hint: error.hint })}}`;
  }
}

const noTrace = (): FileError =>
  new FileError(
    1,
    'expected PyTorch profiler traces, found none',
    'write one trace per rank with `export_chrome_trace`',
  );

let last: { readonly text: string; readonly profile: Profile } | undefined;

/** From the text of `keepOfTraces`, or of the trace of one rank. @throws FileError */
export function profileIn(text: string): Profile {
  if (last?.text !== text) last = { text, profile: parsedProfile(text) };
  return last.profile;
}

function parsedProfile(text: string): Profile {
  if (text.startsWith(BEGINS)) {
    const { profile, problem } = JSON.parse(text);
    if (problem) throw new FileError(1, problem.message, problem.hint);
    return profile;
  }
  if (!isTrace(text.slice(0, HEAD))) throw noTrace();
  const reader = createTraceReader();
  reader.push(text);
  return profileOf([reader.finish()]);
}
