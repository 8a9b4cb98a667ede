import assert from 'node:assert/strict';
import { changedInputs } from '../../client/history/changed-inputs.ts';
import type { RunInput } from '../../runtime/api/run-input.ts';

const net = (ranks: number, path = 'lib/net.syncline'): RunInput => ({
  path,
  role: 'import',
  text: `// The network.\ntopology pod = ring(${ranks})\n`,
});
const images = (hash: string): RunInput => ({ path: 'images.npz', role: 'data', hash });

describe('the inputs of a run', () => {
  it('have changed if they have other contents or are missing, but not if they were moved', () => {
    assert.deepEqual(changedInputs([net(4), images('a')], [net(8), images('a')]), [net(4)]);
    assert.deepEqual(changedInputs([net(4), images('a')], [net(4)]), [images('a')]);
    assert.deepEqual(changedInputs([net(4)], [net(4, 'net.syncline'), images('a')]), []);
    assert.equal(changedInputs([net(4, 'a'), net(8, 'b')], [net(8, 'a'), net(4, 'b')]).length, 2);
  });

  it('name the module of a model that has changed', () => {
    const model = (hash: string): RunInput => ({
      path: 'model.py',
      role: 'data',
      hash,
      modules: { 'model.py': 'same', 'layers.py': hash },
    });
    assert.deepEqual(changedInputs([model('a')], [model('b')]), [{ path: 'layers.py', role: 'data', hash: 'a' }]);
    assert.deepEqual(changedInputs([{ ...model('a'), modules: undefined }], [model('a')]), []);
  });

  it('omit a table that the edited file no longer names', () => {
    const table = { path: 'grains.csv', role: 'data', text: 'a,b' } as const;
    assert.deepEqual(changedInputs([table], [], 'fromCsv("./customers.csv")'), []);
    assert.deepEqual(changedInputs([table], [], 'fromCsv("./grains.csv")'), [table]);
  });
});
