import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { CONFIG_NAME, findConfig, parseConfig, readConfig } from '../../../../runtime/host/plugins/config.ts';
import { createTrustStore, trustFile } from '../../../../runtime/host/plugins/trust-store.ts';

const parse = (text: string) => parseConfig('/w/syncline.config.json', text);
/** The text at a position, and the message about it. */
const saidOf = (text: string) =>
  parse(text).problems.map(({ message, span }) => [text.slice(span.start, span.end), message]);

describe('syncline.config.json', () => {
  it('lists plugins with their positions', () => {
    const text = '{ // ours\n  "plugins": ["./a.ts", "syncline-plugin-b"],\n}';
    const { plugins, problems } = parse(text);
    assert.deepEqual(problems, []);
    assert.deepEqual(
      plugins.map(({ ref, span }) => [ref.module, ref.from, text.slice(span.start, span.end)]),
      [
        ['./a.ts', pathToFileURL('/w/').href, '"./a.ts"'],
        ['syncline-plugin-b', pathToFileURL('/w/').href, '"syncline-plugin-b"'],
      ],
    );
  });

  it('accepts paths of Windows', () =>
    assert.deepEqual(
      parse('{ "plugins": [".\\\\kinds\\\\a.ts"] }').plugins.map(({ ref }) => ref.module),
      ['./kinds/a.ts'],
    ));

  for (const [text, place, message] of [
    ['{ "plugin": [] }', '"plugin"', 'there is no setting `plugin`; there are `plugins` and `pluginTimeoutSeconds`'],
    ['{ "plugins": "./a.ts" }', '"./a.ts"', 'expected a list of modules in `plugins`'],
    ['{ "plugins": [7] }', '7', 'expected a module such as `"./plugins/moebius.ts"` or `"syncline-plugin-name"`'],
    ['{ "plugins": ["./a.ts", "./a.ts"] }', '"./a.ts"', '`./a.ts` is listed twice (`plugins.1`)'],
    ['[]', '[]', 'expected an object such as `{ "plugins": [] }`'],
    [
      "{ 'plugins': [] }",
      "'plugins'",
      "expected JSON, found the quotation mark `'`; strings need straight double quotes",
    ],
    [
      '{ plugins: [] }',
      'plugins',
      'expected JSON, found `plugins` without quotes; strings need straight double quotes',
    ],
    [
      '{ "plugins": [".\\a.ts"] }',
      '".\\a.ts"',
      'expected JSON, found a single `\\` in a text; paths are written with `/` on every system',
    ],
    ['{ "plugins" ["./a.ts"] }', '[', 'expected JSON, found a syntax error: colon expected'],
  ] as const) {
    it(`reports the error: ${text}`, () => assert.deepEqual(saidOf(text)[0], [place, message]));
  }

  it('is searched in a folder and those above it, up to a given one', () => {
    const root = mkdtempSync(path.join(tmpdir(), 'syncline-config-'));
    try {
      const inner = path.join(root, 'a/b');
      mkdirSync(inner, { recursive: true });
      writeFileSync(path.join(root, CONFIG_NAME), '{}');
      assert.equal(findConfig(inner), path.join(root, CONFIG_NAME));
      assert.equal(findConfig(inner, path.join(root, 'a')), undefined);
      assert.equal(findConfig(root, root), path.join(root, CONFIG_NAME));
      assert.match(readConfig(path.join(root, 'nowhere.json')).problems[0].message, /^it cannot be read: /);
    } finally {
      rmSync(root, { recursive: true, force: true });
    }
  });
});

describe('trust in folders', () => {
  it('includes subfolders, can be withdrawn, and works with a damaged file', () => {
    const root = mkdtempSync(path.join(tmpdir(), 'syncline-trust-'));
    try {
      const file = path.join(root, 'settings/trust.json');
      const store = createTrustStore(file);
      const [a, inner, other] = ['a', 'a/b', 'ab'].map((name) => path.join(root, name));
      for (const folder of [inner, other]) mkdirSync(folder, { recursive: true });
      assert.equal(store.isTrusted(a), false);
      store.trust(a);
      assert.deepEqual([a, inner, other, root].map(store.isTrusted), [true, true, false, false]);
      assert.equal(createTrustStore(file).folders().length, 1);
      assert.deepEqual([store.revoke(inner), store.revoke(a), store.isTrusted(a)], [false, true, false]);
      writeFileSync(file, '{ "folders": "all" }');
      assert.deepEqual(store.folders(), []);
    } finally {
      rmSync(root, { recursive: true, force: true });
    }
  });

  it('is stored in the folder for user settings', () => {
    assert.equal(trustFile({ XDG_CONFIG_HOME: '/c' }), path.join('/c', 'syncline', 'trust.json'));
  });
});
