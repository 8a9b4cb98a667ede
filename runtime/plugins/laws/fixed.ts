/** Constant times. */
import { defineLaw } from '../../api/law.ts';
import { MEAN_PARAM } from './mean-param.ts';

export const fixed = defineLaw({
  name: 'fixed',
  summary: 'A constant time; equivalent to writing the time without a distribution.',
  doc: `\`computeTime: fixed(10 ms)\` is \`computeTime: 10 ms\`, in a form that a \`vary\` line can list with other distributions.

**Slowest of n**: the same time.

**Validated** against a run with the plain time, which gives the same results.`,
  params: { time: { ...MEAN_PARAM, doc: 'The constant duration.' } },
  examples: ['fixed(10 ms)'],
  mean: ({ time }) => time,
  build:
    ({ time }) =>
    () =>
      time,
});
