/** A search against its grid, with the optimum at every position. */
import assert from 'node:assert/strict';
import { reportsOfText } from '../language/semantics/functions/reports-of-text.ts';
import { bySize } from '../size.ts';

/** The loss is proportional to (1 - 0.9 lr / best)^20, so `lr = best` wins. */
const study = (nRates: number, form: string, ...lines: string[]): string => `experiment ${form}Rates {
  train quadratic([0.9 / best], noise: 1e-12) with sgd(lr) for 10 steps
  vary best = 1 .. ${2 ** (nRates - 1)} by *2
  ${form} lr = 1 .. ${2 ** (nRates - 1)} by *2
  repeat 3
  ${lines.join('\n')}
}\n`;

describe('a search with seeds', () => {
  for (const nRates of bySize({ reduced: [6], complete: [3, 7], exhaustive: [2, 3, 4, 5, 6, 7, 8, 10, 12] })) {
    it(`makes the runs and the choice of a grid of ${nRates} rates`, async () => {
      const [searched, grid] = await reportsOfText(
        study(nRates, 'search', 'minimize loss', 'expect lr == best') +
          study(nRates, 'vary', 'expect argmin(loss, over: lr) == best'),
      );
      const runsOf = ({ rows }: typeof grid): string[] =>
        rows.map(({ best, lr, seed, loss }) => [best, lr, seed, loss].join()).sort();
      assert.deepEqual(runsOf(searched), runsOf(grid));
    });
  }

  for (const budget of [7, 10, 15]) {
    it(`repeats and names the best point that it has measured in ${budget} runs`, async () => {
      const [{ rows, searches = [] }] = await reportsOfText(study(8, 'search', `minimize loss within ${budget} runs`));
      assert.equal(searches.length, 8);
      for (const { at, best } of searches) {
        const own = rows.filter((row) => row.best === at.best);
        const lowest = own
          .filter(({ loss }) => loss !== null)
          .reduce((a, b) => (Number(b.loss) < Number(a.loss) ? b : a));
        assert.equal(best[0].axes.lr, lowest.lr);
        assert.equal(own.filter(({ lr }) => lr === lowest.lr).length, 3);
        assert.ok(own.length <= budget);
      }
    });
  }
});

describe('a search', () => {
  it('chooses the smallest of tied settings, as `argmin` does', () =>
    reportsOfText(`experiment e {
      train quadratic([1]) with sgd(lr) until loss < 0.1 within 50 steps
      search lr = [0.1, 0.6, 0.7, 0.8, 0.9, 1, 1.1]
      minimize steps
      expect lr == 0.6
    }`));

  it('compares medians if its goal is one', async () => {
    const experiment = (form: string, line: string): string => `experiment ${form}Rates {
      train quadratic([1], noise: 1) with sgd(lr) for 50 steps
      ${form} lr = [0.05, 0.1, 0.2]
      repeat 5
      ${line}
    }\n`;
    const [{ searches = [] }, { expectations }] = await reportsOfText(
      experiment('search', 'minimize median(loss)') + experiment('vary', 'expect min(median(loss), over: lr) < 1'),
    );
    // The fresh seeds decide which of the two finalists comes first.
    const finalists = searches[0].best.flatMap(({ fresh }) => fresh?.inSearch ?? []);
    assert.equal(Math.min(...finalists), expectations[0].measured);
  });

  it('has no best point if no trial reaches the target', async () => {
    const claims = ['loss >= 0', 'lr > 0', 'steps <= 5', 'diverged == 0', 'not (lr == 7)'];
    const [{ expectations }] = await reportsOfText(
      `experiment e {
        train quadratic([1]) with sgd(lr * f) until loss <= 1e-9 within 5 steps
        vary f = [1, 10]
        search lr = [0.01, 0.1]
        minimize steps
        ${claims.flatMap((claim) => [1, 10].map((f) => `expect ${claim} where f == ${f}`)).join('\n')}
      }`,
      { mayFail: true },
    );
    assert.deepEqual(
      expectations.map(({ passed }) => passed),
      claims.flatMap(() => [false, true]),
    );
  });
});
