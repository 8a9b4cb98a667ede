/** The algorithm `myKind`, a plugin for Syncline. */
import { defineAlgorithm, definePlugin } from 'syncline/plugin';

export const myKind = defineAlgorithm({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'All ranks send to rank 0, which returns the sum.',
  doc: `In the first step, every rank sends its whole message to rank 0; in the second step, rank 0 sends the sum to all others.

**Cost** on a complete network \`2 (L + S / B)\` with latency L and bandwidth B of a link, for a message of S bytes.

**Validated** every schedule is proved to be an all-reduce before it runs. TODO: compare times with a formula in the tests.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  // TODO: return a finding for each requirement that the network does not meet, with a code, a message and a hint.
  requires: (_shape, _values) => [],
  build: ({ shape: { nRanks } }) => ({
    nRanks,
    // Number of equal chunks of the message.
    nChunks: 1,
    nSteps: nRanks > 1 ? 2 : 0,
    stepsPerPhase: nRanks > 1 ? 1 : 0,
    // TODO: write the transfers of a step. `reduce` adds the chunk to the receiver's chunk, `copy` replaces it.
    emit(step, out) {
      for (let rank = 1; rank < nRanks; rank++) {
        if (step === 0) out.reduce(0, rank, 0);
        else out.copy(0, 0, rank);
      }
    },
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
