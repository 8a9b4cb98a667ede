/** The routing `myKind`, a plugin for Syncline. */
import { definePlugin, defineRouting } from 'syncline/plugin';
import { pathsByChoice } from 'syncline/plugin/networks';

export const myKind = defineRouting({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'The destination picks the spine.',
  doc: `At each vertex with several links on shortest paths, a message takes the one with the number of its destination, modulo their count. The ranks
of a leaf then receive over different spines.

**Validated** TODO: compare with a known time.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  // TODO: add `isRandom` if the flows depend on the seed, and `hasShares` or `flows` if a message is split.
  isMinimal: true,
  // TODO: the flows of a connection. Each carries an equal part of every message; `Flow` describes its links and shares.
  create: (network, _values, _seed) => {
    const pathOf = pathsByChoice(network);
    return (src, dst, _connection) => [pathOf(src, dst, (links) => links[dst % links.length])];
  },
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
