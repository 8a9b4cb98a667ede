/** Runs commands in the folder of a released version, and finds what is missing today in their output. */
import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Category } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { type Folder, inFolder } from '../cli/call-cli.ts';
import { startServer } from '../server/plain-client.ts';

interface Project extends Folder {
  json(...args: string[]): Promise<unknown>;
}

export interface Release {
  readonly folder: string;
  /** The output of this version. */
  before(this: void, name: string): string;
  /** Standard output of a command that exits with this code. It runs here, because most of a short command is the start of its process. */
  printed(this: void, code: number, ...args: readonly string[]): Promise<string>;
  /** Runs commands in a copy of the project, with the store of runs and the saved files of `results`. */
  inProject(this: void, results: string, use: (project: Project) => Promise<void>): Promise<void>;
}

export function released(commit: string): Release {
  const folder = path.resolve('test/released', commit);
  return {
    folder,
    before: (name) => readFileSync(`${folder}/results/${name}`, 'utf8'),
    async printed(code, ...args) {
      let output = '';
      await inFolder({}, async ({ call }) => {
        const { code: found, stdout, stderr } = await call(args, { cwd: folder });
        assert.equal(found, code, stdout.slice(-1000) + stderr.slice(-1000));
        output = stdout;
      });
      return output;
    },
    inProject: (results, use) =>
      inFolder({}, (place) => {
        cpSync(`${folder}/project`, place.path, { recursive: true });
        cpSync(`${folder}/${results}/store`, path.join(place.path, '.syncline-runs'), { recursive: true });
        cpSync(`${folder}/${results}/saved`, path.join(place.path, 'out'), { recursive: true });
        const json = async (...args: string[]): Promise<unknown> => {
          const { code, stdout, stderr } = await place.call([...args, '--format', 'json']);
          assert.equal(code, 0, stderr);
          return JSON.parse(stdout);
        };
        return use({ ...place, json });
      }),
  };
}

/** The paths of all fields of a value; items of a list count as one. */
function fieldsOf(value: unknown, at = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, at));
  if (value === null || typeof value !== 'object') return [];
  return Object.entries(value).flatMap(([name, item]) => [`${at}${name}`, ...fieldsOf(item, `${at}${name}.`)]);
}

export function hasAll(then: Iterable<string>, now: Iterable<string>): void {
  const found = new Set(now);
  assert.deepEqual(
    [...new Set(then)].filter((name) => !found.has(name)),
    [],
  );
}

export function hasTexts(output: string, ...texts: string[]): void {
  assert.deepEqual(
    texts.filter((text) => !output.includes(text)),
    [],
  );
}

const WORDING = ['description', 'markdownDescription', 'enumDescriptions', 'title'];

/** A released manifest without its prose, which may be reworded. */
export const withoutWording = (manifest: string): unknown =>
  JSON.parse(manifest, (key, value) => (WORDING.includes(key) ? undefined : value));

export const keepsFields = (then: unknown, now: unknown): void => hasAll(fieldsOf(then), fieldsOf(now));
export const linesOf = (text: string): unknown[] =>
  text
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

/** What the server answers to `initialize`. */
export async function capabilities(): Promise<unknown> {
  const server = startServer(['--stdio']);
  const params = { capabilities: {}, initializationOptions: {} };
  const answer = (await server.request('initialize', params)) as { capabilities: unknown };
  server.child.kill();
  return answer.capabilities;
}

/** Like `contains`, but lists keep their order, and numbers may differ by rounding errors. */
export function matches(now: unknown, then: unknown, at = ''): void {
  if (typeof then === 'number') {
    const isClose = typeof now === 'number' && Math.abs(now - then) <= 1e-9 * Math.abs(then);
    assert.ok(isClose, `${at}: expected ${then}, found ${now}`);
  } else if (then !== null && typeof then === 'object') {
    for (const [name, item] of Object.entries(then))
      matches((now as Record<string, unknown> | undefined)?.[name], item, `${at}.${name}`);
  } else assert.equal(now, then, at);
}

/** Every field of `then` is in `now` with its value, and every item of a list in any order. */
export function contains(now: unknown, then: unknown, at: string): void {
  if (Array.isArray(then)) {
    assert.ok(Array.isArray(now), at);
    for (const item of then)
      assert.ok(
        now.some((other) => isWithin(other, item)),
        `${at}: ${JSON.stringify(item)}`,
      );
  } else if (then !== null && typeof then === 'object') {
    for (const [name, item] of Object.entries(then))
      contains((now as Record<string, unknown> | undefined)?.[name], item, `${at}.${name}`);
  } else assert.equal(now, then, at);
}

function isWithin(now: unknown, then: unknown): boolean {
  try {
    contains(now, then, '');
    return true;
  } catch {
    return false;
  }
}

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

/** Arguments can be written without names. */
export function keepsOrder(parameters: Readonly<Record<string, readonly string[]>>): void {
  for (const [kind, names] of Object.entries(parameters)) {
    const [category, name] = kind.split('/');
    const now = Object.keys(builtinCatalog.find(category as Category, name)?.params ?? { missing: kind });
    assert.deepEqual(now.slice(0, names.length), names, kind);
  }
}

export function keepsCommandsAndSettings(names: Readonly<Record<string, readonly string[]>>): void {
  it('the extension has every command and setting', () => {
    const { commands, configuration } = manifest.contributes;
    hasAll(
      names.commands,
      commands.map(({ command }: { command: string }) => command),
    );
    hasAll(names.settings, Object.keys(configuration.properties));
  });
}
