import assert from 'node:assert/strict';
import { configWithPlugin } from '../../client/plugins/config-with-plugin.ts';

describe('registering a plugin', () => {
  for (const [before, after] of [
    ['', '{\n  "plugins": ["b"]\n}\n'],
    ['// why', '// why\n{\n  "plugins": ["b"]\n}\n'],
    ['{ "$schema": "s" }', '{ "$schema": "s", "plugins": ["b"] }'],
    ['{ "plugins": [] }', '{ "plugins": ["b"] }'],
    ['{ "plugins": ["a",] }', '{ "plugins": ["a", "b"] }'],
    ['{ "plugins": ["b"] }', '{ "plugins": ["b"] }'],
    ['{ "plugins": [ // none\n] }', '{ "plugins": [ // none\n  "b"\n] }'],
    ['{ "plugins": [\r\n\t"a" // x, y\r\n] }', '{ "plugins": [\r\n\t"a", // x, y\r\n\t"b"\r\n] }'],
    ['{ "plugins": "a" }', undefined],
    ['{ "plugins": [', undefined],
    ['[]', undefined],
  ] as const)
    it(`${after ? 'extends' : 'refuses'} ${JSON.stringify(before)}`, () => {
      assert.equal(configWithPlugin(before, 'b'), after);
    });
});
