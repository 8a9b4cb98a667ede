/** Corrupted workers send numbers with flipped bits, which changes their signs and magnitudes. */
import { assign, fillRandom } from '../../api/device/formulas.ts';
import { isOnDevice, withScratch } from '../../api/device/vectors.ts';
import { defineAttack } from '../../api/team.ts';

export const bitFlip = defineAttack({
  name: 'bitFlip',
  summary: 'Corrupted workers send numbers with flipped signs and larger magnitudes, each with a probability.',
  doc: `Each number of a corrupted worker is sent as \`-factor\` times itself with probability \`probability\`, and unchanged otherwise. This flips
the sign bit, and one or more bits of the exponent if \`factor\` is a power of two. With probability 1, it is \`signFlip\` with the same
factor; with \`factor: 1\`, it flips signs at random.

**Validated** by number and size of the changes; with probability 1, runs equal runs with \`signFlip\`.`,
  cites: [
    {
      authors: 'C. Xie, O. Koyejo, I. Gupta',
      title: 'Generalized Byzantine-tolerant SGD',
      venue: 'arXiv 1802.10116',
      year: 2018,
    },
    {
      authors: 'A. Acharya, A. Hashemi, P. Jain, S. Sanghavi, I. S. Dhillon, U. Topcu',
      title: 'Robust Training in High Dimensions via Block Coordinate Geometric Median Descent',
      venue: 'AISTATS',
      year: 2022,
    },
  ],
  params: {
    factor: {
      kind: 'positive',
      doc: 'Size of a changed number, relative to the true one.',
      default: 100,
      suggestions: ['1', '2', '100'],
    },
    probability: {
      kind: 'fraction',
      doc: 'Probability that a number is changed, independently for each number.',
      default: 1,
      suggestions: ['50%', '100%'],
    },
  },
  examples: ['bitFlip', 'bitFlip(factor: 1, probability: 0.5)'],
  changes: 'gradients',
  onDevice: 'build',
  build: ({ factor, probability }, { nCorrupted, dimension, random }) => ({
    state: {},
    corrupt(rows) {
      if (isOnDevice(rows)) {
        const sent = rows.subarray(0, nCorrupted * dimension);
        withScratch(sent.length, (drawn) => {
          fillRandom(drawn, 'uniform', random);
          assign(sent)`${sent} - ${1 + factor} * (${drawn} < ${probability}) * ${sent}`;
        });
        return;
      }
      for (let i = 0; i < nCorrupted * dimension; i++) {
        if (probability === 1 || random.uniform() < probability) rows[i] *= -factor;
      }
    },
  }),
});
