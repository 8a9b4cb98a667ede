/** One all-reduce per layer, as soon as its gradient is ready. */
import { defineOverlap } from '../../api/workload.ts';

export const layer = defineOverlap({
  name: 'layer',
  summary: 'One all-reduce per layer, while earlier layers are still being computed.',
  doc: `Every gradient is a separate all-reduce. In the order of the backward pass, from the last layer to the first, each starts when its
gradient is ready and the previous all-reduce has ended. Each of the many small all-reduces pays its own latency.

**Step time** for L layers with times T(l): the recursion \`end(l) = max(ready(l), end(l + 1)) + T(l)\` from the last to the first.

**Validated** against this recursion, and against two layers computed by hand.`,
  cites: [
    {
      authors: 'H. Zhang, Z. Zheng, S. Xu, W. Dai, Q. Ho, X. Liang, Z. Hu, J. Wei, P. Xie, E. P. Xing',
      title: 'Poseidon: An Efficient Communication Architecture for Distributed Deep Learning on GPU Clusters',
      venue: 'USENIX ATC',
      year: 2017,
    },
  ],
  examples: ['layer'],
  messages: (gradients) => gradients,
});
