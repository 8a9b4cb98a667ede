/** On random studies with a target, a result states only what its runs have shown. */
import assert from 'node:assert/strict';
import type { RandomStream } from '../../../../runtime/api/random.ts';
import type { ExperimentReport } from '../../../../runtime/api/report.ts';
import type { SummaryRecord } from '../../../../runtime/api/run.ts';
import { isSummary, summaryTable } from '../../../../runtime/charts/tables/summary-table.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { pick, seededStream } from '../../../seeded.ts';
import { cases } from '../../../size.ts';
import { reportOf, runOf } from '../report-of.ts';

const NAMES = ['a', 'b', 'c'];

/** Its steps are random, but each lowers the loss. */
const ERRATIC = 'optimizer erratic(lr: positive) { x = x - 2 * lr * uniform(1, shared: true)[0] * gradient }';

function rowsOf({ charts }: ExperimentReport) {
  const table = charts.find(isSummary) ?? assert.fail('the report has no table');
  return summaryTable(table, table.summary)
    .rows.slice(1)
    .map(([, cell]) => cell);
}

describe('less information about falling losses', () => {
  function randomRace(random: RandomStream, cost: string): (clauses: string) => readonly string[] {
    const rows = NAMES.map((name) => {
      const lr = pick(random, [0.04, 0.1, 0.12, 0.2, 0.4]);
      const rule = pick(random, [`sgd(${lr})`, `erratic(${lr})`, `localSgd(${lr}, period: 3)`]);
      return `("${name}", ${rule}, ${pick(random, [1, 1.1, 2, 3])} s)`;
    });
    const workers = `workers(2, computeTime: pace, jitter: ${pick(random, [0, 0, 0.2])})`;
    const rest = [
      `vary (name, rule, pace) = [${rows.join(', ')}]`,
      `repeat ${pick(random, [2, 3, 5])}`,
      `seed ${random.integer(1000)}`,
      `chart table(row: name, value: ${cost})`,
      ...NAMES.map(
        (name, i) => `expect ${cost}[name: "${name}"] < ${cost}[name: "${NAMES[(i + 1) % 3]}"] significantly`,
      ),
    ];
    return (clauses) => [
      ERRATIC,
      `train quadratic([1, 0.5]) with rule across ${workers} until loss <= 0.01 ${clauses}`,
      ...rest,
    ];
  }

  it('can remove a winner, but names no other one', async () => {
    const random = seededStream('less information');
    const seen = new Set<boolean>();
    for (let i = 0; i < cases(80) || seen.size < 2; i++) {
      const [cost, unit] = pick(random, [
        ['steps', 'steps'],
        ['wallClock', 's'],
      ]);
      const linesWith = randomRace(random, cost);
      const exact = await reportOf(...linesWith('within 300 steps'));
      const { ranking } = exact.comparison!.criteria[0].conditions[0];
      const truthOf = (name: string): number => Number(ranking.find((one) => one.name === name)?.value);
      const every = `every ${pick(random, [2, 5, 16, 50])} steps`;
      // A budget of steps that ends within a round adds an average, and so changes the method.
      const budget = `within ${3 * (3 + random.integer(20))} ${unit}`;
      for (const clauses of [`${every} within 300 steps`, budget, `${every} ${budget}`]) {
        const where = linesWith(clauses).join('\n');
        const report = await reportOf(...linesWith(clauses));
        const found = report.comparison!.criteria[0].conditions[0];
        seen.add(found.winner !== undefined);
        if (found.winner) assert.equal(found.winner, ranking[0].name, where);
        for (const { name, value, shortfall, earliest = Number(value) } of found.ranking) {
          assert.ok(earliest <= truthOf(name) * (1 + 1e-9), `${name} is below its range\n${where}`);
          assert.ok(shortfall || truthOf(name) <= Number(value) * (1 + 1e-9), `${name} is above its range\n${where}`);
        }
        for (const [k, name] of NAMES.entries()) {
          if (rowsOf(report)[k].isBest) assert.ok(truthOf(name) <= 1.01 * truthOf(ranking[0].name), where);
          if (report.expectations[k].passed) assert.ok(truthOf(name) < truthOf(NAMES[(k + 1) % 3]), where);
        }
      }
    }
  });
});

describe('the counts in the report of a tuned study', () => {
  const hasReached = ({ metrics }: SummaryRecord): boolean => metrics.wallClock !== null;

  it('are counts of runs that happened', async () => {
    const random = seededStream('real counts');
    let nCounts = 0;
    for (let i = 0; i < cases(80) || nCounts < 10; i++) {
      const rules = NAMES.map(
        (name) => `("${name}", ${pick(random, ['sgd', 'erratic'])}(lr * ${pick(random, [0.1, 0.5, 1, 1e30])}))`,
      );
      const lines = [
        ERRATIC,
        `train quadratic([1, 0.5]) with rule across workers(1, computeTime: 1 s) until loss <= 0.01 within ${8 + random.integer(12)} steps`,
        `vary (name, rule) = [${rules.join(', ')}]`,
        ...pick(random, [['search lr = [1e30, 0.2, 0.4]', 'minimize steps'], ['vary lr = [1e30, 0.2, 0.4]']]),
        `repeat ${pick(random, [1, 3, 12])}`,
        `seed ${random.integer(1000)}`,
      ];
      const { experiment, records } = await runOf(...lines);
      const report = createReport(experiment, records);
      const runs = records.filter((record) => record.type === 'summary');
      const trials = [...Map.groupBy(runs, ({ point, isFresh }) => `${point} ${isFresh}`).values()];
      const searches = [...Map.groupBy(runs, ({ axes }) => axes.name).values()];
      function check(text: string, groups: readonly (readonly SummaryRecord[])[]): void {
        for (const [phrase, count, total, word] of text.matchAll(
          /(?:(\d+) of )?(\d+) (?:fresh |runs )?(seeds|reached|diverged)/g,
        )) {
          if (!count && word !== 'seeds') continue;
          const isCounted = word === 'diverged' ? ({ metrics }: SummaryRecord) => metrics.diverged === 1 : hasReached;
          const isReal = groups.some(
            (own) => own.length === Number(total) && (!count || own.filter(isCounted).length === Number(count)),
          );
          assert.ok(isReal, `${phrase} in: ${text}\n${lines.join('\n')}`);
          nCounts++;
        }
      }
      const ranking = report.comparison?.criteria[0].conditions[0].ranking ?? [];
      // A method whose settings all diverge has discarded none of them. Only the runs of the tuning count.
      const discarded = runs.filter(
        ({ axes, isFresh }) =>
          !isFresh &&
          ranking.some(
            ({ point, shortfall }) => point?.name === axes.name && point.lr !== axes.lr && shortfall !== 'diverged',
          ),
      );
      const groups = [runs, runs.filter(({ isFresh }) => !isFresh), discarded, ...searches, ...trials];
      check(JSON.stringify([report.answer, report.charts, report.searches]), groups);
      for (const [k, { text }] of rowsOf(report).entries())
        check(
          text,
          trials.filter(([{ axes }]) => axes.name === NAMES[k]),
        );
    }
  });
});
