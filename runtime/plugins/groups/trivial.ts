/** The trivial group, with which equivariant methods equal the plain ones. */
import { defineGroup } from '../../api/group.ts';

export const trivial = defineGroup({
  name: 'trivial',
  summary: 'The identity only. The default of samplers.',
  doc: `The group has one element, so averages over it do not change a value. This is the default of samplers; name it in a sweep over groups to
include the method without symmetry.

**Validated** with this group, a sampler with an equivariant kernel makes exactly the same steps as one without symmetry.`,
  examples: ['trivial'],
  symmetries: () => [],
  size: () => 1,
  action: (_values, dimension) => ({
    size: 1,
    apply: (_g, from, at, to, toAt) => copy(dimension, from, at, to, toAt),
    applyInverse: (_g, from, at, to, toAt) => copy(dimension, from, at, to, toAt),
  }),
});

function copy(n: number, from: Float64Array, at: number, to: Float64Array, toAt: number): void {
  for (let i = 0; i < n; i++) to[toAt + i] = from[at + i];
}
