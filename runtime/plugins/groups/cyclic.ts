/** Rotations of the plane by multiples of an angle. */
import { defineGroup } from '../../api/group.ts';
import { checkEvenDimension } from './shared/check-even-dimension.ts';
import { rotationAction } from './shared/finite-actions.ts';

export const cyclic = defineGroup({
  name: 'cyclic',
  summary: 'C_n: rotations of the plane by multiples of 2 pi / n.',
  doc: `\`order\` elements; element k rotates by \`2 pi k / order\`. In more than two dimensions, the pairs of coordinates (x1, x2), (x3, x4), ..
rotate by the same angle, so that a configuration of points in the plane rotates as a whole. Rotations by 90 degrees are exact, other angles have
rounding errors.

**Validated** against the group axioms: the composition of two rotations is in the group, lengths do not change, and inverse elements undo a rotation.`,
  params: {
    order: { kind: 'count', min: 1, max: 1000, doc: 'Order n of the cyclic group C_n.', suggestions: ['2', '4', '6'] },
  },
  examples: ['cyclic(4)', 'cyclic(2)'],
  symmetries: ({ order }) => [{ group: 'Cn', order }],
  requires: (_values, dimension) => checkEvenDimension('cyclic', dimension),
  size: ({ order }) => order,
  action: ({ order }, dimension) => rotationAction(order, dimension),
});
