/** The engine `myKind`, a plugin for Syncline. */
import { defineEngine, definePlugin } from 'syncline/plugin';

export const myKind = defineEngine({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'All transfers one after the other over the first link: an upper bound.',
  doc: `The time of all transfers, one after the other, each with the bandwidth of the first link. Latencies are ignored and nothing overlaps, so
other engines find a shorter time if all links are equal and their latency is low.

**Validated** TODO: compare with a formula.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  // TODO: the time until the last transfer is complete, and the busy time of each link.
  simulate: (network, { schedule, nTransfers }, size) => ({
    time: (nTransfers * size) / schedule.nChunks / network.bandwidth[0],
    linkBusy: new Float64Array(network.shape.nLinks),
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
