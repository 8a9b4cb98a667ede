/** The thread that runs one point under the debugger. It blocks while the run is stopped. */
import { type MessagePort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import type { DebuggedPoint, FromDebuggee, ToDebuggee } from '../../api/debug.ts';
import type { PluginRef } from '../../api/plugin.ts';
import { debugPoint } from '../../operations/debug/debug-point.ts';
import { builtinCatalog } from '../../plugins/catalog.ts';
import { loadLargeFiles } from '../files/load-large-files.ts';
import { loadKinds } from '../plugins/load-kinds.ts';
import { tellMemory } from '../process/tell-memory.ts';
import { connectTorch, type TorchLink } from '../torch/torch-link.ts';

export interface DebuggeeData {
  readonly point: DebuggedPoint;
  readonly plugins: readonly PluginRef[];
  readonly torch?: TorchLink;
  readonly port: MessagePort;
  /** Counts the commands that were posted. */
  readonly posted: Int32Array;
}

const { point, plugins, torch, port, posted } = workerData as DebuggeeData;
const send = (message: FromDebuggee): void => port.postMessage(message);
const poll = (): ToDebuggee | undefined => receiveMessageOnPort(port)?.message;

function receive(): ToDebuggee {
  for (;;) {
    const count = Atomics.load(posted, 0);
    const command = poll();
    if (command) return command;
    Atomics.wait(posted, 0, count);
  }
}

async function main(): Promise<void> {
  tellMemory();
  connectTorch(torch);
  await loadLargeFiles(point.experiment);
  // Calls of plugins have no time limit, because the run can stop inside of them.
  const unwatched = { enter: () => {}, exit: () => {} };
  const catalog = plugins.length > 0 ? (await loadKinds(plugins, unwatched)).catalog : builtinCatalog;
  debugPoint(point, catalog, { receive, poll, send });
}

main().catch((error: Error) => send({ type: 'ended', failure: error.message }));
