/** Permutations of the points of a cloud, for identical particles. */
import { defineGroup } from '../../api/group.ts';
import { permutationAction } from './shared/finite-actions.ts';

export const permutations = defineGroup({
  name: 'permutations',
  summary: 'S_n: all permutations of the points of a cloud, for identical particles.',
  doc: `\`points!\` elements, one for each order of the points. The coordinates of a point are consecutive in the iterate, so four points in the
plane have eight coordinates. The work of a sampler grows by the number of elements: 24 times for four points, 5,040 times for seven.

**Validated** against the group axioms; all orders are different.`,
  params: {
    points: {
      kind: 'count',
      min: 1,
      max: 7,
      doc: 'Number n of points that the symmetric group S_n permutes; the dimension must be a multiple of it.',
      suggestions: ['2', '4'],
    },
  },
  examples: ['permutations(4)', 'permutations(2)'],
  symmetries: ({ points }) => [{ group: 'Sn', points }],
  requires: ({ points }, dimension) => {
    if (dimension % points === 0) return [];
    return [
      {
        code: 'optimizer/group',
        message: `\`permutations\` of ${points} points needs a dimension that is a multiple of ${points}, found ${dimension}`,
        hint: 'all points have the same number of coordinates',
        param: 'group',
      },
    ];
  },
  size: ({ points }) => {
    let size = 1;
    for (let k = 2; k <= points; k++) size *= k;
    return size;
  },
  action: ({ points }, dimension) => permutationAction(points, dimension),
});
