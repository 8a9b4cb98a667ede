/** Uniformly distributed times. */
import { defineLaw } from '../../api/law.ts';
import { MEAN_PARAM } from './mean-param.ts';

export const uniform = defineLaw({
  name: 'uniform',
  summary: 'Uniformly distributed times.',
  doc: `Mean \`(from + to) / 2\`.

**Slowest of n** \`from + (to - from) n / (n + 1)\`.

**Validated** by the mean, and the expected maximum over 8, 64 and 1024 workers.`,
  params: {
    from: { ...MEAN_PARAM, doc: 'The shortest time.' },
    to: { ...MEAN_PARAM, doc: 'The longest time.' },
  },
  examples: ['uniform(5 ms, 15 ms)'],
  check: ({ from, to }) =>
    from <= to ? [] : [{ code: 'value/range', message: '`to` of `uniform` must be at least its `from`', param: 'to' }],
  mean: ({ from, to }) => (from + to) / 2,
  build:
    ({ from, to }, random) =>
    () =>
      from + (to - from) * random.uniform(),
});
