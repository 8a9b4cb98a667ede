/** Collects gradients until a bucket is full, then reduces it. */
import { defineOverlap } from '../../api/workload.ts';
import { fillBuckets } from '../../workloads/index.ts';

export const bucket = defineOverlap({
  name: 'bucket',
  summary: 'Collects gradients in buckets, and reduces a full bucket while the next one is filled.',
  doc: `Gradients are collected in a bucket in the order in which they are ready. When it reaches \`size\`, it is reduced after the previous
bucket; the last bucket can be smaller. Gradients are not split, so a bucket can be larger than \`size\`. \`ddp\` uses PyTorch's bucket sizes, with a small first bucket.

Its limiting cases are \`layer\` (\`size: 1 B\`) and \`none\` (one bucket for all gradients). Large buckets save latency, and small ones start
earlier, so a size between them can be faster than both.

**Validated** against both limiting cases, and against buckets counted by hand.`,
  cites: [
    {
      authors:
        'S. Li, Y. Zhao, R. Varma, O. Salpekar, P. Noordhuis, T. Li, A. Paszke, J. Smith, B. Vaughan, P. Damania, S. Chintala',
      title: 'PyTorch Distributed: Experiences on Accelerating Data Parallel Training',
      venue: 'VLDB',
      year: 2020,
    },
  ],
  params: {
    size: {
      kind: 'bytes',
      doc: 'Size at which a bucket is reduced.',
      default: 25e6,
      min: 1,
      suggestions: ['25 MB', '1 MB'],
    },
  },
  calledElsewhere: ['bucket size', 'bucket cap'],
  examples: ['bucket(25 MB)', 'bucket'],
  messages: (gradients, { size }) => fillBuckets(gradients, size),
});
