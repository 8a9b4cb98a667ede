import assert from 'node:assert/strict';
import { catalogWith } from '../../../../runtime/host/plugins/catalog-with.ts';
import { argumentChanges } from '../../../../runtime/operations/explain/training/argument-changes.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { sgd } from '../../../../runtime/plugins/optimizers/sgd.ts';
import { fraction } from '../../../../runtime/sdk/plugin.ts';

describe("the changes of a plugin's optimizer", () => {
  it('include a plain parameter beside one that declares its neutral value', () => {
    const heavy = { ...sgd, name: 'heavy', params: { ...sgd.params, beta: fraction('Momentum.', { default: 0.9 }) } };
    const { catalog } = catalogWith(builtinCatalog, [{ key: 'heavy', kinds: [heavy] }]);
    const call = {
      category: 'optimizer',
      kind: 'heavy',
      label: 'heavy',
      args: { weightDecay: 0.1, beta: 0.99 },
    } as const;
    const labels = argumentChanges({ catalog, latencyFactor: 0 }, call, ['optimizer']).map(({ label }) => label);
    assert.deepEqual(labels, ['`weightDecay: 0`', '`beta: 1`', '`beta: 0.96`']);
  });
});
