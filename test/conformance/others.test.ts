/** Conformance rules for the categories without a separate test file, with the examples of every kind. */

import assert from 'node:assert/strict';
import { CATEGORY_NAMES } from '../../runtime/api/categories.ts';
import type { Category } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { documentationRules } from '../../runtime/sdk/testing/documentation-rules.ts';
import { conformanceRulesOf } from '../../runtime/sdk/testing/rules-of.ts';
import { sample } from '../size.ts';

/** These have a test file of their own. */
const OWN: readonly Category[] = [
  'topology',
  'algorithm',
  'problem',
  'optimizer',
  'workload',
  'layer',
  'accelerator',
  'overlap',
  'group',
  'aggregator',
  'attack',
  'compressor',
];

const kinds = builtinCatalog.kinds.filter(({ category }) => !OWN.includes(category));

for (const kind of sample(kinds, 3)) {
  describe(`${kind.category} ${kind.name}`, () => {
    const documented = documentationRules(kind).map(({ title }) => title);
    for (const { title, check } of conformanceRulesOf(kind)) if (!documented.includes(title)) it(title, check);
  });
}

describe('conformance rules', () => {
  it('exist for every category, in addition to those for documentation', () => {
    for (const category of CATEGORY_NAMES) {
      const kind = builtinCatalog.kinds.find((one) => one.category === category);
      assert.ok(kind, category);
      assert.ok(conformanceRulesOf(kind).length > documentationRules(kind).length, category);
    }
  });
});
