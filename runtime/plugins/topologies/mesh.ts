/** The mesh: a grid with any number of dimensions, whose opposite ends are not connected. */
import { defineTopology } from '../../api/descriptor.ts';
import {
  buildGrid,
  checkPerDimension,
  DALLY_TOWLES,
  dimsParam,
  GRID_LINK_PARAMS,
  gridShape,
} from '../../networks/index.ts';

export const mesh = defineTopology({
  name: 'mesh',
  summary: 'Grid of ranks in any number of dimensions, without wrap-around.',
  doc: `Ranks are on a grid of sides \`k1 x k2 x ... x km\`. Each has links to its neighbours in every dimension, without links around the
borders. There are no switches: ranks forward messages for others.

- **Ranks** \`n = k1 * k2 * ... * km\`, numbered row by row: the last dimension varies fastest.
- **Directed links** \`2 (k - 1) n / k\`, summed over the sides k.
- **Degree** 2 per side longer than 2, 1 at the borders and for a side of 2.
- **Diameter** \`(k1 - 1) + ... + (km - 1)\` hops.
- **Bisection** \`2 n / k\` directed links for an even longest side k.
- **Order of links** at a rank: dimension by dimension, beginning with the first, to the previous and then to the next neighbour. In two
  dimensions, this is north, south, west, east.

A corner rank has only one link per dimension, over which it must exchange the whole message, so the corners limit an all-reduce on a mesh. \`mesh(8)\` is a line.
Links of different dimensions may differ in bandwidth and latency.

**Validated**: tests count links, degree, diameter and bisection; the links of 4x4 and 8x8 match the MultiTree authors' simulator.`,
  cites: [DALLY_TOWLES],
  params: {
    dims: dimsParam('mesh'),
    ...GRID_LINK_PARAMS,
  },
  implied: [
    {
      names: ['rows', 'cols', 'columns', 'width', 'height', 'x', 'y', 'z'],
      hint: 'write the sides first, without names: `mesh(4, 4, …)`',
      replacements: { '*': '$' },
    },
  ],
  calledElsewhere: ['grid'],
  examples: [
    'mesh(8, 8, bandwidth: 16 GB/s, latency: 150 ns)',
    'mesh(6, bandwidth: 25 GB/s)',
    'mesh(2, 3, 4, bandwidth: 50 GB/s, latency: 500 ns, interfaces: 1)',
  ],
  check: (values) => checkPerDimension('mesh', values),
  shape: ({ dims }) => gridShape(dims, false),
  build: (values) => buildGrid(values.dims, false, values),
});
