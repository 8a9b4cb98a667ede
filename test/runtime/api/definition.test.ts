import assert from 'node:assert/strict';
import { defineOptimizer, gradientMethod } from '../../../runtime/sdk/plugin.ts';
import { checkDescriptor } from '../../../runtime/sdk/validation/check-descriptor.ts';

const STILL = {
  name: 'still',
  summary: 'Keeps the weights.',
  doc: 'Keeps the weights.',
  examples: ['still'],
  facts: () => ({ effectiveStep: null }),
  bounds: () => ({}),
  build: () => gradientMethod({ init: () => ({}), update: () => {} }),
};

describe('the descriptor of a kind', () => {
  it('is complete if its definition omits the empty fields', () => {
    const kind = defineOptimizer(STILL);
    assert.deepEqual([kind.cites, kind.params, kind.metrics], [[], {}, []]);
    assert.deepEqual(Reflect.apply(kind.requires, kind, []), []);
    assert.equal(checkDescriptor(kind), kind);
  });

  it('keeps the fields that its definition has', () => {
    const written = {
      cites: [{ authors: 'Polyak', title: 'Heavy ball', venue: 'USSR CMMP', year: 1964 }],
      params: { n: { kind: 'count', doc: 'A count.' } },
      metrics: [{ name: 'gap', unit: '', doc: 'A gap.' }],
      requires: () => [{ code: 'optimizer/problem', message: 'needs a quadratic' }],
    } as const;
    assert.deepEqual(defineOptimizer({ ...STILL, ...written }), { category: 'optimizer', ...STILL, ...written });
  });

  it('is rejected if such a field has a wrong value', () =>
    assert.throws(() => checkDescriptor(defineOptimizer({ ...STILL, cites: null as never })), /cites/));
});
