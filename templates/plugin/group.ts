/** The group `myKind`, a plugin for Syncline. */
import { defineGroup, definePlugin } from 'syncline/plugin';

export const myKind = defineGroup({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'Only one element, which changes nothing.',
  doc: `Vectors do not change. A sampler with this group equals the plain one, which tests its code for groups.

**Validated** TODO: compare with known images of some vectors.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  /** Symmetries that generate the group; none for a single element. */
  symmetries: () => [],
  requires: (_values, _dimension) => [],
  size: () => 1,
  // TODO: apply an element of the group to a vector, and its inverse.
  action: (_values, dimension) => {
    const same = (_element: number, from: Float64Array, at: number, to: Float64Array, toAt: number) =>
      to.set(from.subarray(at, at + dimension), toAt);
    return { size: 1, apply: same, applyInverse: same };
  },
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
