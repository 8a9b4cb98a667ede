import assert from 'node:assert/strict';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { checkPlugin } from '../../../../runtime/sdk/validation/check-plugin.ts';
import type { PluginFault } from '../../../../runtime/sdk/validation/plugin-fault.ts';

type Parts = Readonly<Record<string, unknown>>;

/** A valid kind except for these properties. */
const kind = (parts: Parts = {}): Parts => ({
  category: 'topology',
  name: 'odd',
  summary: 'Odd.',
  doc: 'Odd.',
  cites: [],
  examples: [],
  params: {},
  shape: () => ({}),
  build: () => ({}),
  ...parts,
});
const pluginOf = (...kinds: unknown[]) => ({ default: { apiVersion: 1, kinds } });
const withParam = (param: Parts) => pluginOf(kind({ params: { n: { kind: 'count', doc: 'Ranks.', ...param } } }));

function faultOf(exports: Parts): PluginFault {
  try {
    checkPlugin(exports);
  } catch (error) {
    return error as PluginFault;
  }
  throw new Error('expected a fault');
}

describe('the exports of a plugin module', () => {
  it('are a list of kinds for this version', () => {
    assert.deepEqual(
      checkPlugin(pluginOf(kind())).kinds.map(({ name }) => name),
      ['odd'],
    );
  });

  it('can be every built-in kind', () => {
    assert.equal(checkPlugin(pluginOf(...builtinCatalog.kinds)).kinds.length, builtinCatalog.kinds.length);
  });

  for (const [what, exports, message, hint] of [
    [
      'no default export',
      {},
      'expected a plugin as the default export, found nothing',
      /definePlugin\(\{ apiVersion: 1/,
    ],
    [
      'another version',
      { default: { apiVersion: 99 } },
      'expected `apiVersion: 1`, found 99',
      /a newer version of Syncline/,
    ],
    [
      'no version',
      { default: { kinds: [] } },
      'expected `apiVersion: 1`, found nothing',
      /newer version of the plugin/,
    ],
    ['no kinds', pluginOf(), 'expected a list `kinds` with at least one kind, found a list of 0'],
    ['no object', pluginOf(7), 'expected a kind, created by a function such as `defineTopology`, found 7'],
    [
      'a law without a mean',
      pluginOf(kind({ category: 'law' })),
      '`odd` expects a function `mean`, found nothing',
      /must define this function/,
    ],
    [
      'a name in capitals',
      pluginOf(kind({ name: 'Odd One' })),
      'expected a name of a kind, found "Odd One"',
      /camel case/,
    ],
    ['a name that objects have', pluginOf(kind({ name: 'toString' })), 'expected a name of a kind, found "toString"'],
    [
      'an unknown category',
      pluginOf(kind({ category: 'topologie' })),
      'expected a known category of `odd`, found "topologie"',
      /expected one of topology, algorithm/,
    ],
    ['a missing text', pluginOf(kind({ summary: undefined })), '`odd` expects `summary`, found nothing'],
    [
      'a missing function',
      pluginOf(kind({ shape: undefined })),
      '`odd` expects a function `shape`, found nothing',
      /topologies/,
    ],
    ['two of one name', pluginOf(kind(), kind()), 'the topology `odd` is defined twice'],
    [
      'a default out of range',
      withParam({ min: 1, default: 0 }),
      '`odd`: the default of `n` must be at least 1, found 0',
    ],
    [
      'a default of another type',
      withParam({ kind: 'boolean', default: 1 }),
      '`odd`: the default of `n` must be a condition, found 1',
    ],
    ['a choice without words', withParam({ kind: 'choice' }), '`odd`: `n` needs at least two `choices`'],
    [
      'a default that is no choice',
      withParam({ kind: 'choice', choices: { a: 'A.', b: 'B.' }, default: 'c' }),
      '`odd`: the default of `n` must be one of a, b, found c',
    ],
    ['a range without values', withParam({ min: 3, max: 2 }), '`odd`: `min` of `n` is above its `max`'],
    [
      'a file that nobody named',
      withParam({ kind: 'file', default: './a.json' }),
      '`odd`: the default of `n` must be omitted, because files are named where the kind is used',
    ],
    ['no explanation', withParam({ doc: ' ' }), '`odd`: the parameter `n` needs a `doc` that says what it means'],
  ] as readonly (readonly [string, Parts, string, RegExp?])[]) {
    it(`are rejected with a message: ${what}`, () => {
      const fault = faultOf(exports);
      assert.equal(fault.message, message);
      if (hint) assert.match(fault.hint ?? '', hint);
    });
  }

  it('must have a list as the first parameter if it takes the positional arguments', () => {
    const params = { a: { kind: 'count', doc: 'A.' }, b: { kind: 'count', doc: 'B.', list: true } };
    assert.match(faultOf(pluginOf(kind({ params }))).message, /the list `b` must be the first parameter/);
  });

  it('cannot have parameter names that change prototypes', () => {
    const params = JSON.parse('{ "__proto__": { "kind": "count", "doc": "A." } }');
    assert.match(
      faultOf(pluginOf(kind({ params }))).message,
      /expected a name of a parameter of `odd`, found "__proto__"/,
    );
  });
});
