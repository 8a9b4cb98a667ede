/** The torus: a grid with any number of dimensions, whose opposite ends are connected. */
import { defineTopology } from '../../api/descriptor.ts';
import {
  buildGrid,
  checkPerDimension,
  DALLY_TOWLES,
  dimsParam,
  GRID_LINK_PARAMS,
  gridShape,
} from '../../networks/index.ts';

export const torus = defineTopology({
  name: 'torus',
  summary: 'Grid of ranks in any number of dimensions, with connected opposite ends.',
  doc: `Ranks are on a grid of sides \`k1 x k2 x ... x km\`. Each has links to both neighbours in every dimension, where the last rank of a row is
a neighbour of the first. There are no switches: ranks forward messages for others.

- **Ranks** \`n = k1 * k2 * ... * km\`, numbered row by row: the last dimension varies fastest.
- **Directed links** \`2 m n\` if every side is at least 3. A side of 2 has one cable per pair, not two, and a side of 1 has none.
- **Degree** 2 per side longer than 2, 1 for a side of 2.
- **Diameter** \`floor(k1 / 2) + ... + floor(km / 2)\` hops.
- **Bisection** \`4 n / k\` directed links for an even longest side k of 4 or more.
- **Order of links** at a rank: dimension by dimension, beginning with the first, to the previous and then to the next neighbour. In two
  dimensions, this is north, south, west, east.

Links of different dimensions may differ in bandwidth and latency, as the links inside a node and between nodes do. TPU pods have such
networks. The 4x4 and 8x8 tori of the MultiTree paper have links of 16 GB/s and 150 ns.

**Validated**: tests count links, degree, diameter and bisection; with one bandwidth per dimension, the time of the dimension-wise ring
is the sum of the formulas for its dimensions.`,
  cites: [DALLY_TOWLES],
  params: {
    dims: dimsParam('torus'),
    ...GRID_LINK_PARAMS,
  },
  implied: [
    {
      names: ['rows', 'cols', 'columns', 'width', 'height', 'x', 'y', 'z'],
      hint: 'write the sides first, without names: `torus(4, 4, …)`',
      replacements: { '*': '$' },
    },
  ],
  examples: [
    'torus(8, 8, bandwidth: 16 GB/s, latency: 150 ns)',
    'torus(4, 4, 4, bandwidth: 50 GB/s)',
    'torus(4, 8, bandwidth: [25 GB/s, 75 GB/s], latency: [1 us, 200 ns])',
    'torus(4, 8, bandwidth: 16 GB/s, latency: 150 ns, interfaces: 1)',
  ],
  check: (values) => checkPerDimension('torus', values),
  shape: ({ dims }) => gridShape(dims, true),
  build: (values) => buildGrid(values.dims, true, values),
});
