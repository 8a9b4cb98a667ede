/** The product of two groups, such as rotations of a cloud and permutations of its points. */
import type { BoundKind } from '../../api/descriptor.ts';
import { defineGroup, type GroupDescriptor, type Symmetry } from '../../api/group.ts';
import type { Finding } from '../../api/issue.ts';
import { productAction } from './shared/finite-actions.ts';
import { formatSymmetry } from './words/format-symmetry.ts';

export const product = defineGroup({
  name: 'product',
  summary: 'The product of two groups, which must commute.',
  doc: `The elements of the product are all pairs of elements. This is a group because rotations of points commute with permutations and with
each other. For \`rotations\`, which has infinitely many elements, 16 are used, because its closed form does not extend to products of groups.

If a and b have a common factor, the product of \`cyclic(a)\` and \`cyclic(b)\` has some elements several times. Averages are still correct,
but take more work.

**Validated** the group axioms for \`product(cyclic(4), permutations(4))\`.`,
  params: {
    first: {
      kind: 'kind',
      of: 'group',
      doc: 'One of the two groups; their order does not matter.',
      suggestions: ['cyclic(4)'],
    },
    second: { kind: 'kind', of: 'group', doc: 'The second of the two groups.', suggestions: ['permutations(4)'] },
  },
  examples: ['product(cyclic(4), permutations(4))'],
  symmetries: ({ first, second }) => [...symmetriesOf(first), ...symmetriesOf(second)],
  requires: ({ first, second }, dimension) => {
    const own = [first, second].flatMap(({ descriptor, values }) => descriptor.requires(values, dimension));
    return own.length > 0 ? own : doNotCommute([...symmetriesOf(first), ...symmetriesOf(second)], dimension);
  },
  size: ({ first, second }) => sizeOf(first) * sizeOf(second),
  action: ({ first, second }, dimension) =>
    productAction(actionOf(first, dimension), actionOf(second, dimension), dimension),
});

/**
 * Permutations commute with rotations if each point has two coordinates, and with each other if one permutes whole
 * blocks of the other.
 */
function doNotCommute(symmetries: readonly Symmetry[], dimension: number): readonly Finding[] {
  const counts = symmetries.flatMap((one) => (one.group === 'Sn' ? [one.points] : []));
  const turns = counts.length < symmetries.length;
  const nest = counts.every((a) => counts.every((b) => a % b === 0 || b % a === 0));
  if (nest && !(turns && counts.some((points) => (dimension / points) % 2 !== 0))) return [];
  return [
    {
      code: 'optimizer/group',
      message: `the groups of \`product\` have to commute, found ${symmetries.map(formatSymmetry).join(' and ')} in ${dimension} dimensions`,
      hint: 'permutations commute with rotations if each point has two coordinates, and with permutations of blocks of these points',
      param: 'group',
    },
  ];
}

type Bound = BoundKind<GroupDescriptor>;

const symmetriesOf = ({ descriptor, values }: Bound) => descriptor.symmetries(values);
const sizeOf = ({ descriptor, values }: Bound) => descriptor.size(values);
const actionOf = ({ descriptor, values }: Bound, dimension: number) => descriptor.action(values, dimension);
