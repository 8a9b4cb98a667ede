/** The training program `myKind`, a plugin for Syncline. */
import { definePlugin, defineProgram } from 'syncline/plugin';
import { programBehavior } from 'syncline/plugin/workloads';

export const myKind = defineProgram({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'A trainer with tensor and data parallelism, but without pipelines.',
  doc: `Its kernels are as fast as Megatron-LM's, but it does not overlap tensor-parallel communication with them. \`syncline plan-training\` writes its
flags, and \`syncline import\` reads its command lines.

**Validated** TODO: compare with measured steps.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  // TODO: what differs from Megatron-LM, such as `products`, the fraction of peak FLOP/s that matmuls reach. List the
  // steps that you have compared in `comparisons`; results then state their error.
  behavior: (_, gpu) => ({ ...programBehavior(gpu), tensorOverlap: false, comparisons: [] }),
  // TODO: the parallel layouts that it supports.
  has: ({ pipeline, context, expert }) => pipeline === 1 && context === 1 && expert === 1,
  // TODO: its flags for a plan.
  flags: ({ division: { tensor, batch, microBatch } }) => ({
    flags: [`--tp ${tensor}`, `--batch ${batch}`, `--micro-batch ${microBatch}`],
    variables: {},
    notes: [],
  }),
  // TODO: read its command line or configuration, and return `undefined` for any other text.
  read(text) {
    const found = /\bmyKind\b.* --tp (\d+) --batch (\d+) --micro-batch (\d+)/.exec(text);
    if (!found) return undefined;
    const [tensor, batch, microBatch] = found.slice(1).map(Number);
    return { division: { tensor, batch, microBatch }, notes: [] };
  },
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
