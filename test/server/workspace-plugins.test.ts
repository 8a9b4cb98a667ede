import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Diagnostic, FileChangeType } from 'vscode-languageserver';
import { createTrustStore } from '../../runtime/host/plugins/trust-store.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import type { PluginOptions } from '../../server/plugin-messages.ts';
import { createWorkspacePlugins, type WorkspacePlugins } from '../../server/workspace-plugins.ts';
import { hostFromBundles } from '../bundles.ts';
import { until } from '../vscode/harness/until.ts';

const PLAIN: PluginOptions = { contributed: [], modules: [] };

describe('plugins of a workspace', () => {
  // Builds bundles and starts processes.
  let folder: string;
  let plugins: WorkspacePlugins | undefined;
  let published: Map<string, readonly Diagnostic[]>;

  beforeEach(() => {
    folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-workspace-')));
    cpSync('test/fixtures/plugins', path.join(folder, 'plugins'), { recursive: true });
    published = new Map();
  });
  afterEach(() => {
    plugins?.dispose();
    rmSync(folder, { recursive: true, force: true });
  });

  const write = (name: string, text: string): void => {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  };
  const uri = (name: string): string => pathToFileURL(path.join(folder, name)).href;
  const open = (options: PluginOptions): WorkspacePlugins => {
    plugins = createWorkspacePlugins({
      base: builtinCatalog,
      trust: createTrustStore(path.join(folder, 'trust.json')),
      host: hostFromBundles(),
      budget: (wait) => wait(Number.POSITIVE_INFINITY),
      onChange: () => {},
      publish: (at, diagnostics) => void published.set(path.basename(at), diagnostics),
    });
    plugins.open([pathToFileURL(folder).href], options);
    return plugins;
  };
  const saidOf = (name: string) =>
    (published.get(name) ?? []).map(({ message, range: { start } }) => [start.line, start.character, message]);

  it('are reported as loading until they are loaded', async () => {
    write('syncline.config.json', '{ "plugins": ["./plugins/star.ts"] }');
    const { catalogOf, settled } = open({ ...PLAIN, trusted: true });
    const why = (name: string) => catalogOf(uri('a.syncline')).missing?.(name, 'topology');
    assert.equal(
      why('star'),
      'the plugin `./plugins/star.ts` is being loaded; the check continues when it has finished',
    );
    await settled([uri('a.syncline')]);
    assert.ok(catalogOf(uri('a.syncline')).find('topology', 'star'));
    assert.equal(why('moon'), undefined);
  });

  it('are those of the nearest configuration, once the workspace is trusted', async () => {
    write('syncline.config.json', '{ "plugins": ["./plugins/star.ts"] }');
    write('inner/syncline.config.json', '{ "plugins": [] }');
    const { catalogOf, refsOf, settled, update } = open({ ...PLAIN, trusted: false });
    const star = () => catalogOf(uri('a.syncline')).find('topology', 'star');
    await settled([uri('a.syncline')]);
    assert.equal(star(), undefined);
    assert.equal(
      catalogOf(uri('a.syncline')).missing?.('star', 'topology'),
      'declared by a plugin, `./plugins/star.ts` of syncline.config.json; trust this workspace to load it',
    );
    assert.equal(catalogOf(uri('a.syncline')).missing?.('stra', 'topology'), undefined);

    update({ ...PLAIN, trusted: true });
    catalogOf(uri('a.syncline'));
    await settled([uri('a.syncline'), uri('inner/b.syncline')]);
    assert.equal(star()?.summary, 'Rank 0 in the middle, a cable to every other rank.');
    assert.deepEqual(
      refsOf(uri('a.syncline')).map(({ module }) => module),
      ['./plugins/star.ts'],
    );
    assert.equal(catalogOf(uri('inner/b.syncline')).find('topology', 'star'), undefined);
    assert.equal(catalogOf('untitled:Untitled-1').find('topology', 'star'), undefined);
  });

  it('are loaded for an editor without workspace trust if the folder is trusted on this machine', async () => {
    write('syncline.config.json', '{ "plugins": ["./plugins/star.ts"] }');
    const { catalogOf, settled, filesChanged } = open(PLAIN);
    assert.match(catalogOf(uri('a.syncline')).missing?.('star') ?? '', /; `syncline trust` in its folder allows/);
    createTrustStore(path.join(folder, 'trust.json')).trust(folder);
    filesChanged([{ uri: uri('syncline.config.json'), type: FileChangeType.Changed }]);
    catalogOf(uri('a.syncline'));
    await settled([uri('a.syncline')]);
    assert.ok(catalogOf(uri('a.syncline')).find('topology', 'star'));
  });

  it('follow edits of their files, and report mistakes in the configuration at their place', async () => {
    write('syncline.config.json', '{\n  "plugins": ["./plugins/star.ts", "./plugins/nowhere.ts"],\n  "plugin": []\n}');
    const { catalogOf, settled } = open({ ...PLAIN, trusted: true });
    const star = () => catalogOf(uri('a.syncline')).find('topology', 'star');
    catalogOf(uri('a.syncline'));
    await settled([uri('a.syncline')]);
    assert.deepEqual(saidOf('syncline.config.json'), [
      [2, 2, 'there is no setting `plugin`; there are `plugins` and `pluginTimeoutSeconds`'],
      [1, 35, 'plugin `./plugins/nowhere.ts`: this file does not exist'],
    ]);
    const first = star()!;
    const file = path.join(folder, 'plugins/star.ts');
    const text = readFileSync(file, 'utf8');

    writeFileSync(file, text.replace('Rank 0 in the middle,', 'The first rank in the middle,'));
    await until('the new summary', () => star()?.summary.startsWith('The first rank'));
    assert.notEqual(star(), first);

    writeFileSync(file, text.replace("examples: ['star(8)'],", 'examples: 7,'));
    await until('a mistake', () => saidOf('star.ts').length > 0);
    const line = text.split('\n').findIndex((one) => one.includes("name: 'star'"));
    assert.deepEqual(saidOf('star.ts'), [
      [line, 2, 'plugin `./plugins/star.ts`: `star` expects Array in `examples`, found 7'],
    ]);
    assert.match(catalogOf(uri('a.syncline')).missing?.('star') ?? '', /could not be loaded: `star` expects Array/);

    writeFileSync(file, text);
    await until('the mistake is gone', () => star() !== undefined && saidOf('star.ts').length === 0);

    // A change of an imported file also reloads the plugin.
    write('plugins/star/count-links.ts', 'export const countLinks = (nodes: number): number => 7 * nodes;');
    const links = () => star()?.shape({ nodes: 2, bandwidth: 1, latency: 0 } as never).nLinks;
    await until('the imported file is read again', () => !catalogOf(uri('a.syncline')).pending?.() && links() === 14);
  });

  it('that exceed the configured limit are reported in the configuration', async () => {
    write('loop.mjs', 'for (;;);');
    write('syncline.config.json', '{ "plugins": ["./loop.mjs"], "pluginTimeoutSeconds": 0.1 }');
    await open({ ...PLAIN, trusted: true }).settled([uri('a.syncline')]);
    assert.match(
      saidOf('syncline.config.json').join(),
      /^0,14,plugin `.\/loop.mjs`: loading it took longer than 0.1 s/,
    );
  });

  it('have no errors after their folder was deleted', async () => {
    write('inner/syncline.config.json', '{ "plugins": ["./nowhere.ts"] }');
    const { catalogOf, settled, filesChanged } = open({ ...PLAIN, trusted: true });
    catalogOf(uri('inner/a.syncline'));
    await settled([uri('inner/a.syncline')]);
    assert.equal(saidOf('syncline.config.json').length, 1);
    rmSync(path.join(folder, 'inner'), { recursive: true });
    filesChanged([{ uri: uri('inner'), type: FileChangeType.Deleted }]);
    catalogOf(uri('inner/a.syncline'));
    assert.deepEqual(saidOf('syncline.config.json'), []);
  });

  it('of extensions and settings are for every file; two of one name clash', async () => {
    write('syncline.config.json', '{ "plugins": ["./plugins/star.ts"] }');
    const contributed = [
      { extension: 'ada.stars', module: './star.ts', from: `${uri('plugins')}/`, kinds: { topology: ['star'] } },
    ];
    const { catalogOf, settled, update } = open({ ...PLAIN, trusted: false, contributed });
    assert.equal(
      catalogOf('untitled:Untitled-1').missing?.('star', 'topology'),
      'declared by a plugin, `./star.ts` of the extension ada.stars; trust this workspace to load it',
    );
    update({ ...PLAIN, trusted: true, contributed });
    for (const name of ['untitled:Untitled-1', uri('a.syncline')]) catalogOf(name);
    await settled(['untitled:Untitled-1', uri('a.syncline')]);
    assert.ok(catalogOf('untitled:Untitled-1').find('topology', 'star'));
    assert.match(
      String(saidOf('syncline.config.json')[0][2]),
      /there is already a topology `star`; names of topologies must differ/,
    );
  });
});
