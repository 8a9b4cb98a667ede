/** Conformance rules of every algorithm in the catalog, on every topology in the catalog that it accepts. */
import assert from 'node:assert/strict';
import type { AlgorithmDescriptor, TopologyDescriptor } from '../../runtime/api/descriptor.ts';
import { writeOut } from '../../runtime/collectives/schedule/write-out.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { acceptedNetworks, algorithmRules } from '../../runtime/sdk/testing/algorithm-rules.ts';
import { smallNetworks } from '../../runtime/sdk/testing/small-values.ts';
import { sampleGenerated } from '../size.ts';
import { CLOSED_FORMS } from './closed-forms.ts';

const algorithms = builtinCatalog.kinds.filter((kind): kind is AlgorithmDescriptor => kind.category === 'algorithm');
const topologies = builtinCatalog.kinds.filter((kind): kind is TopologyDescriptor => kind.category === 'topology');
const networks = smallNetworks(topologies, 30, 40);

for (const [k, kind] of algorithms.entries()) {
  describe(`algorithm ${kind.name}`, () => {
    const all = acceptedNetworks(kind, networks);
    const accepted = sampleGenerated(
      all,
      { reduced: Math.ceil(all.length / 10), complete: Math.ceil(all.length / 25) },
      k,
    );

    it('is tested on at least eight small cases and four networks', () => {
      assert(all.length >= 8);
      assert(new Set(all.map(({ network }) => network)).size >= 4);
    });

    it('has the steps and bytes of its formula', () => {
      const closedForm = CLOSED_FORMS[kind.name];
      assert(closedForm, `expected a closed form of \`${kind.name}\` in closed-forms.ts`);
      for (const { name, network, values, schedule } of accepted) {
        const { nChunks, stepsPerPhase } = schedule();
        const expected = closedForm(network.shape, values);
        if (expected.stepsPerPhase !== undefined) assert.equal(stepsPerPhase, expected.stepsPerPhase, name);
        const moved = writeOut(schedule()).count.reduce((sum, count) => sum + count, 0) / nChunks;
        const { bytes } = expected;
        if (bytes !== undefined)
          assert(Math.abs(moved - bytes) < 1e-9, `${name}: expected ${bytes} S, found ${moved} S`);
      }
    });

    it('has two phases with the same number of steps', () => {
      for (const { name, schedule } of accepted) assert.equal(schedule().nSteps, 2 * schedule().stepsPerPhase, name);
    });

    for (const { title, check } of algorithmRules(
      kind,
      () => networks,
      () => accepted,
    ))
      it(title, check);
  });
}
