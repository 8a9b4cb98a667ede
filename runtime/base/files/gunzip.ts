/** Decompresses gzip in Node and in browsers. */

declare const DecompressionStream: new (format: 'gzip') => object;
declare const Response: new (
  body: object,
) => {
  readonly body: { pipeThrough(to: object): { getReader(): { read(): Promise<{ value?: Uint8Array }> } } };
};

/** Yields the content in chunks. Throws if the file is damaged or truncated. */
export async function* gunzipChunks(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  const reader = new Response(bytes).body.pipeThrough(new DecompressionStream('gzip')).getReader();
  let nRead = 0;
  try {
    for (let { value } = await reader.read(); value; { value } = await reader.read()) {
      nRead += value.length;
      yield value;
    }
  } catch {
    // Browsers and Node 26 refuse files with several members, as from `cat a.gz b.gz` or bgzip. pako is slower, but reads them.
    const { ungzip } = await import('pako');
    yield ungzip(bytes).subarray(nRead);
  }
}

export async function gunzip(bytes: Uint8Array): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of gunzipChunks(bytes)) chunks.push(chunk);
  const content = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    content.set(chunk, offset);
    offset += chunk.length;
  }
  return content;
}
