/** Runs the command line in this process in a temporary folder, and collects its output. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Writable } from 'node:stream';
import { runCli } from '../../cli/run-cli.ts';
import type { Environment } from '../../driver/environment.ts';
import { readImported, readImportedBytes, readImportedFolder } from '../../driver/read-imported.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import { createOverride } from '../../language/override.ts';
import type { OpenPlugin, PluginHost } from '../../runtime/host/plugins/plugin-host.ts';
import { createTrustStore } from '../../runtime/host/plugins/trust-store.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';

import { bundle, hostFromBundles } from '../bundles.ts';

export interface Called {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * `runsHere`: whether short experiments run in this process, as in a real command. The default is false with several
 * threads or a store.
 */
type Parts = Partial<Environment> & { readonly runsHere?: boolean };

export interface Folder {
  readonly path: string;
  readonly call: (args: readonly string[], parts?: Parts) => Promise<Called>;
}

const analyze = createAnalyzer(builtinCatalog, readImported, readImportedBytes, readImportedFolder);
const override = createOverride(builtinCatalog);

/** `files` by name; the folder is deleted afterwards. */
export async function inFolder(
  files: Readonly<Record<string, string>>,
  use: (folder: Folder) => Promise<void>,
): Promise<void> {
  const folder = await mkdtemp(path.join(tmpdir(), 'syncline-cli-'));
  try {
    for (const [name, text] of Object.entries(files)) {
      await mkdir(path.dirname(path.join(folder, name)), { recursive: true });
      await writeFile(path.join(folder, name), text);
    }
    await use({ path: folder, call: (args, parts) => call(args, folder, parts) });
  } finally {
    // Windows locks the working directory of a detached run until its process has exited.
    await rm(folder, { recursive: true, force: true, maxRetries: 20 });
  }
}

/** Like `inFolder`, but commands share the process of each plugin. The files of a loaded plugin must not change. */
export function inFolderWithSharedPlugins(
  files: Readonly<Record<string, string>>,
  use: (folder: Folder) => Promise<void>,
): Promise<void> {
  return inFolder(files, async (folder) => {
    const host = hostFromBundles();
    const opened = new Map<string, Promise<OpenPlugin>>();
    const open: PluginHost['open'] = (ref) => {
      const key = JSON.stringify(ref);
      const plugin = opened.get(key) ?? host.open(ref);
      opened.set(key, plugin);
      return plugin;
    };
    const plugins = { refs: [], host: () => ({ open }) };
    try {
      await use({ ...folder, call: (args, parts) => folder.call(args, { plugins, ...parts }) });
    } finally {
      await host.dispose();
    }
  });
}

/** An environment with the shared analyzer, and without a cache. Its list of trusted folders is stored in `folder`. */
export function testEnvironment(folder: string, host: () => PluginHost): Environment {
  return {
    stdout: new Collected(),
    stderr: new Collected(),
    input: async () => new Uint8Array(),
    cwd: folder,
    colors: false,
    version: '1.2.3',
    catalog: builtinCatalog,
    analyze,
    override,
    plugins: { refs: [], host },
    trust: createTrustStore(path.join(folder, '.trust.json')),
    defaultJobs: 1,
    runnerPath: bundle('runner.cjs'),
    templates: path.resolve('templates'),
    execArgv: [],
    interrupt: new AbortController().signal,
  };
}

async function call(args: readonly string[], folder: string, parts: Parts = {}): Promise<Called> {
  let host: PluginHost | undefined;
  const stdout = new Collected();
  const stderr = new Collected();
  const environment: Environment & Parts = {
    ...testEnvironment(folder, () => {
      host ??= hostFromBundles();
      return host;
    }),
    stdout,
    stderr,
    runsHere: (!args.includes('--jobs') || args[args.indexOf('--jobs') + 1] === '1') && !parts.store,
    ...parts,
  };
  const code = await runCli(args, environment).finally(() => host?.dispose());
  return { code, stdout: stdout.text, stderr: stderr.text };
}

class Collected extends Writable {
  text = '';

  override _write(piece: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.text += piece.toString('utf8');
    done();
  }
}
