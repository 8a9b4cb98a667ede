/** A client of the Debug Adapter Protocol, which talks to `syncline dap` as an editor does. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Readable, Writable } from 'node:stream';
import type { DebugProtocol as Protocol } from '@vscode/debugprotocol';
import { bundle } from '../../bundles.ts';

/** A breakpoint on the line that contains `at`. */
export interface Wanted extends Omit<Protocol.SourceBreakpoint, 'line'> {
  readonly at: string;
  readonly file?: string;
}

/** The streams of a running debug adapter. */
export interface Adapter {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /** Present if the adapter has its own process. */
  readonly exited?: Promise<unknown>;
}

function spawnAdapter(): Adapter {
  const child = spawn(process.execPath, [bundle('cli.cjs'), 'dap'], { stdio: ['pipe', 'pipe', 'inherit'] });
  return { stdin: child.stdin, stdout: child.stdout, exited: once(child, 'exit') };
}

const MAIN = 'main.syncline';

export function startAdapter(
  text: string,
  others: Readonly<Record<string, string>> = {},
  connect: (folder: string) => Adapter = spawnAdapter,
) {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-dap-')));
  const files: Readonly<Record<string, string>> = { ...others, [MAIN]: text };
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(folder, name), content);
  const adapter = connect(folder);
  const waiting = new Map<number, (response: Protocol.Response) => void>();
  const events: Protocol.Event[] = [];
  let onHalt: ((event: Protocol.Event) => void) | undefined;
  let [buffer, seq, thread, frame] = [Buffer.alloc(0), 1, 1, 0];

  adapter.stdout.on('data', (piece: Buffer) => {
    buffer = Buffer.concat([buffer, piece]);
    for (;;) {
      const head = /^Content-Length: (\d+)\r\n\r\n/.exec(buffer.toString('latin1', 0, 40));
      const end = head ? head[0].length + Number(head[1]) : Number.POSITIVE_INFINITY;
      if (!head || buffer.length < end) return;
      const message = JSON.parse(buffer.toString('utf8', head[0].length, end));
      buffer = buffer.subarray(end);
      if (message.type === 'response') waiting.get(message.request_seq)?.(message);
      else events.push(message);
      if (message.event === 'stopped' || message.event === 'terminated') onHalt?.(message);
    }
  });

  function request(command: string, args: object = {}): Promise<Protocol.Response['body']> {
    const json = JSON.stringify({ seq, type: 'request', command, arguments: args });
    return new Promise((resolve, reject) => {
      // An adapter in this process can respond before `write` returns.
      waiting.set(seq++, ({ success, body, message }) => (success ? resolve(body) : reject(new Error(message))));
      adapter.stdin.write(`Content-Length: ${Buffer.byteLength(json)}\r\n\r\n${json}`);
    });
  }

  /** The frames of a thread, as `name: text of the line`. Later questions are about the innermost one. */
  async function stack(threadId = thread): Promise<string[]> {
    const { stackFrames } = (await request('stackTrace', { threadId })) as Protocol.StackTraceResponse['body'];
    [thread, frame] = [threadId, stackFrames[0].id];
    return stackFrames.map(
      ({ name, source, line }) => `${name}: ${files[source?.name ?? ''].split('\n')[line - 1].trim()}`,
    );
  }

  /** Returns the reason of the next stop with its worker and innermost frame, or `terminated`. */
  async function move(command: string): Promise<string> {
    const halted = new Promise<Protocol.Event>((resolve) => {
      onHalt = resolve;
    });
    await request(command, { threadId: thread });
    const { event, body } = await halted;
    return event === 'stopped'
      ? `${body.reason}, worker ${body.threadId - 1}, ${(await stack(body.threadId))[0]}`
      : event;
  }

  async function setBreakpoints(
    wanted: readonly Wanted[],
    file = wanted[0]?.file ?? MAIN,
  ): Promise<Protocol.Breakpoint[]> {
    const lineOf = (at: string): number => files[file].split('\n').findIndex((line) => line.includes(at)) + 1;
    const breakpoints = wanted.map(({ at, file: _, ...others }) => ({ line: lineOf(at), ...others }));
    return (await request('setBreakpoints', { source: { path: path.join(folder, file) }, breakpoints })).breakpoints;
  }

  async function launch(options: object = {}): Promise<void> {
    await request('initialize', { adapterID: 'syncline', linesStartAt1: true, columnsStartAt1: true });
    await request('launch', { program: path.join(folder, MAIN), ...options });
  }

  return {
    request,
    stack,
    move,
    setBreakpoints,
    launch,
    async start(wanted: readonly Wanted[], options: object = {}): Promise<string> {
      await launch(options);
      await setBreakpoints(wanted);
      return move('configurationDone');
    },
    evaluate: async (expression: string): Promise<string> =>
      (await request('evaluate', { expression, frameId: frame })).result,
    /** The values below a scope and a path of names. */
    async variables(...names: readonly string[]): Promise<Record<string, string>> {
      let found: Protocol.Variable[] = (await request('scopes', { frameId: frame })).scopes;
      for (const name of names) {
        const { variablesReference } = found.find((one) => one.name === name) ?? {};
        found = (await request('variables', { variablesReference })).variables;
      }
      return Object.fromEntries(found.map(({ name, value }) => [name, value]));
    },
    inline: async (): Promise<string[]> =>
      ((await request('inlineValues', { frameId: frame })).values as { line: number; text: string }[])
        .sort((a, b) => a.line - b.line)
        .map((one) => one.text),
    last: (name: string) => events.findLast(({ event }) => event === name)?.body,
    output: (): string => events.flatMap(({ event, body }) => (event === 'output' ? [body.output] : [])).join(''),
    async close(): Promise<void> {
      await request('disconnect');
      await adapter.exited;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
