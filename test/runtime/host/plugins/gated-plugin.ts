/** A project with the plugin `gated.mjs`, whose calls a test holds and releases. */
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { until } from '../../../vscode/harness/until.ts';

export type GatedProject = ReturnType<typeof createGatedProject>;

export function createGatedProject() {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-gated-')));
  const plugin = path.join(folder, 'gated.mjs');
  const write = (name: string, text = ''): void => writeFileSync(path.join(folder, name), text);
  cpSync('test/fixtures/plugins/gated.mjs', plugin);
  write('syncline.config.json', '{ "plugins": ["./gated.mjs"] }');
  write('calls');
  /** The process of each call with this name. */
  const callers = (name: string): number[] =>
    readFileSync(path.join(folder, 'calls'), 'utf8')
      .split('\n')
      .flatMap((line) => (line.startsWith(`${name} `) ? [Number(line.slice(name.length))] : []));
  return {
    plugin,
    ref: { module: './gated.mjs', from: `${pathToFileURL(folder).href}/` },
    write,
    callers,
    edit: (before: string, after: string) => write('gated.mjs', readFileSync(plugin, 'utf8').replace(before, after)),
    called: (name: string) => until(`the call ${name}`, () => callers(name).length > 0),
    hold: (name: string) => write(`hold-${name}`),
    release: (name: string) => rmSync(path.join(folder, `hold-${name}`)),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}

export function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
