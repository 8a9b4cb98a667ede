/** What must hold for the verdict of any training, on random ones with coupled axes, seeds, misses and divergences. */
import assert from 'node:assert/strict';
import { mean } from 'simple-statistics';
import type { RandomStream } from '../../../../runtime/api/random.ts';
import type { ExperimentReport } from '../../../../runtime/api/report.ts';
import { readReport } from '../../../../runtime/base/records/report-schema.ts';
import { chartLineOf } from '../../../../runtime/report/default-charts/chart-line.ts';
import { headlineOf } from '../../../../runtime/report/notes/headline.ts';
import { pick, seededStream } from '../../../seeded.ts';
import { cases } from '../../../size.ts';
import { reportOf, runOf } from '../report-of.ts';

interface RandomStudy {
  readonly head: readonly string[];
  /** The values of each `vary` line. */
  readonly axes: readonly (readonly [name: string, values: readonly string[]])[];
  readonly names: readonly string[];
}

function randomStudy(random: RandomStream, nConditions: number, nSeeds: number = pick(random, [1, 3, 5])): RandomStudy {
  const names = ['a', 'b', 'c', 'd'].slice(0, 2 + random.integer(3));
  const rows = names.map((name) => {
    const lr = pick(random, [0.002, 0.05, 0.055, 0.1, 0.11, 0.3, 30]);
    return `("${name}", ${pick(random, [`sgd(${lr})`, `localSgd(${lr}, period: 2)`])}, ${pick(random, [1, 1, 1.005, 1.1, 3])} s)`;
  });
  const stop = pick(random, ['for 16 steps', 'for 50 steps', 'until loss <= 0.1 within 16 steps']);
  const workers = `workers(2, computeTime: pace, jitter: ${pick(random, [0, 0, 0.2])})`;
  const problem = `quadratic([1, c], noise: ${pick(random, [0, 0.3, 1])})`;
  return {
    head: [`train ${problem} with rule across ${workers} ${stop}`, `repeat ${nSeeds}`, `seed ${random.integer(1000)}`],
    axes: [
      ['(name, rule, pace)', rows],
      ['c', ['2', '0.5', '4'].slice(0, nConditions)],
    ],
    names,
  };
}

const linesOf = ({ head, axes }: RandomStudy): readonly string[] => [
  ...head,
  ...axes.map(([name, values]) => `vary ${name} = [${values.join(', ')}]`),
];

/** The leaders by each criterion under each condition, in an order that does not depend on the file. */
const verdictsOf = ({ comparison }: ExperimentReport) =>
  comparison?.criteria.map(({ form, caveat, conditions }) => {
    const verdicts = conditions.map(({ at, level, winner, nLeaders, ranking }) => {
      // A name with several axes lists them in the order of the file.
      const leaders = ranking.slice(0, nLeaders).map(({ name }) => name.split(', ').sort().join());
      return JSON.stringify([at, level, winner, leaders.sort()]);
    });
    return [form, caveat, verdicts.sort()];
  }) ?? assert.fail('the report has no comparison');

describe('the verdict of a random training', () => {
  it('depends on no order of values or lines, no drawing option, and not on writing the default chart down', async () => {
    const random = seededStream('invariant verdicts');
    for (let i = 0; i < cases(60); i++) {
      const study = randomStudy(random, 1 + random.integer(3));
      const lines = linesOf(study);
      const where = lines.join('\n');
      const report = await reportOf(...lines);
      assert.equal(JSON.stringify(readReport(report)?.comparison), JSON.stringify(report.comparison), where);
      assert.ok((headlineOf(report).answer ?? '').split(/\. (?=[A-Z`])/).length <= 2, where);
      const axes = study.axes.map(([name, values]) => [name, values.toReversed()] as const).reverse();
      assert.deepEqual(verdictsOf(await reportOf(...linesOf({ ...study, axes }))), verdictsOf(report), where);
      const { kind, args } = chartLineOf(report.charts[0], {}, false);
      const option = pick(random, ['band: none', 'band: std', 'yScale: log', 'xMax: 3 s', 'series: name, facet: c']);
      for (const more of ['', `, ${option}`]) {
        const written = await reportOf(...lines, `chart ${kind}(x: ${args.x}, y: ${args.y}${more})`);
        assert.deepEqual(verdictsOf(written), verdictsOf(report), where + more);
        assert.equal(headlineOf(written).answer, headlineOf(report).answer, where + more);
      }
    }
  });

  it('agrees with `significantly`', async () => {
    const random = seededStream('significant verdicts');
    const seen = new Set<string>();
    for (let i = 0; i < cases(100) || seen.size < 2; i++) {
      const study = randomStudy(random, 1, pick(random, [3, 6]));
      const metric = study.head[0].includes('until') ? 'steps' : 'loss';
      const claimOf = (a: string, b: string): string =>
        `${metric}[name: "${a}"] < ${metric}[name: "${b}"] significantly`;
      const claims = study.names.flatMap((a) => study.names.flatMap((b) => (a === b ? [] : claimOf(a, b))));
      const lines = [
        ...linesOf(study),
        `chart bar(x: name, y: ${metric})`,
        ...claims.map((claim) => `expect ${claim}`),
      ];
      const { comparison, expectations } = await reportOf(...lines);
      const [first, ...others] = comparison?.criteria[0].conditions[0].ranking ?? assert.fail(lines.join('\n'));
      for (const { name, lead } of others.filter((one) => one.lead?.interval !== undefined)) {
        const { passed } = expectations[claims.indexOf(claimOf(first.name, name))];
        assert.equal(lead?.verdict === 'better' && !lead.isByLogarithms, passed, `${name}\n${lines.join('\n')}`);
        seen.add(String(passed));
      }
    }
  });

  it('has the values of a trace of every step, and prints no other number', async () => {
    const random = seededStream('numbers of verdicts');
    for (let i = 0; i < cases(100); i++) {
      const lines = linesOf(randomStudy(random, 1));
      const report = await reportOf(...lines);
      const runs = (await runOf(...lines, 'measure trace')).records.filter((record) => record.type === 'summary');
      const where = `${report.answer?.text}\n${lines.join('\n')}`;
      const reached = runs.filter(({ metrics }) => metrics.wallClock !== null && !metrics.diverged);
      for (const { form, conditions } of report.comparison?.criteria ?? []) {
        const [{ level = 0, ranking, winner, nLeaders }] = conditions;
        const valued = ranking.filter(({ value }) => value !== null);
        const exact = valued.map(({ name, value, earliest = Number(value) }) => {
          const values = runs
            .filter(({ axes }) => axes.name === name)
            .map(({ metrics, trace }) => {
              if (form !== 'arrival') return Number(form === 'final' ? metrics.loss : metrics.elapsedTime);
              const { wallClock = [], loss = [] } = (trace?.atAverages ?? trace)?.values ?? {};
              return Number(wallClock[loss.findIndex((one) => Number(one) <= level)]);
            });
          // A noisy curve can touch the level between two earlier samples.
          const least = form === 'arrival' && !lines[0].includes('noise: 0)') ? 0 : earliest;
          assert.ok(
            mean(values) <= Number(value) * (1 + 1e-5) && mean(values) >= least * (1 - 1e-5),
            `${name}: ${where}`,
          );
          return mean(values);
        });
        if (winner && form === 'final') assert.equal(exact[0], Math.min(...exact), where);
        const subject = `lower ${{ final: 'loss', total: 'wallClock' }[form as string] ?? 'wallClock to loss'} of`;
        const sentence = report.answer?.sentences?.find(({ data }) => String(data?.subject).startsWith(subject));
        if (form === report.comparison?.criteria[0].form) assert.ok(sentence || nLeaders === 0, where);
        // Beside an open race, the second sentence has a clause on the final values, and one on the totals.
        const clausesOf = (whole = ''): string[] => whole.split(/; (?=[^;]* finish(?:es)? first)/);
        const ofTotals = form === 'total' && clausesOf(report.answer?.sentences?.[1]?.text)[1];
        const text = sentence ? clausesOf(sentence.text)[0] : ofTotals || '';
        if (/ runs reached/.test(text)) assert.ok(text.startsWith(`${reached.length} of ${runs.length} runs`), where);
        const [best, next] = valued.map(({ value }) => Number(value));
        const printed = text.replace(/\d+ of \d+|at most 1 %|\d more|All \d|\d seeds are/g, '');
        for (const [, name, number, percent] of printed.matchAll(
          /(?:`(\w)` (?:has|after|within|needs) )?(\d[\d.]*(?:e-?\d+)?)( %)?/g,
        )) {
          const own = valued.filter((one) => !name || one.name === name).map(({ value }) => Number(value));
          const allowed = percent ? [100 * (next / best - 1)] : name ? own : [level, ...own];
          const isNear = (value: number): boolean =>
            Math.abs(Number.parseFloat(number) - value) <= (percent ? 0.05 : 0.01) * value;
          assert.ok(allowed.some(isNear), `${number}: ${where}`);
        }
      }
    }
  });
});
