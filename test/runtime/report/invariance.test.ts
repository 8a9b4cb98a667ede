/** What must not change the numbers of a random study: names, the order of axes, other methods, and who saves it. */
import assert from 'node:assert/strict';
import { startRunSession } from '../../../client/runs/run-session.ts';
import { defaultsOf } from '../../../runtime/api/descriptor.ts';
import type { RandomStream } from '../../../runtime/api/random.ts';
import type { RunRecord } from '../../../runtime/api/run.ts';
import { isSummary, summaryTable } from '../../../runtime/charts/tables/summary-table.ts';
import { createRunReader } from '../../../runtime/host/records/run-reader.ts';
import { EXPORTERS } from '../../../runtime/plugins/exporters.ts';
import { inFolder } from '../../cli/call-cli.ts';
import { pick, seededStream } from '../../seeded.ts';
import { cases } from '../../size.ts';
import { reportOf } from './report-of.ts';

interface Study {
  readonly stop: string;
  readonly repeat: number;
  readonly seed: number;
  readonly value: string;
  readonly column: string;
  readonly axis: string;
  readonly rates: readonly number[];
  readonly methods: readonly string[];
}

const randomStudy = (random: RandomStream): Study => ({
  stop: pick(random, ['for 25 steps', 'until loss <= 0.02 within 25 steps']),
  repeat: pick(random, [1, 3]),
  seed: random.integer(1000),
  value: pick(random, [
    'lowerIsBetter(steps)',
    'lowerIsBetter(elapsedTime)',
    'higherIsBetter(-(loss ^ 2))',
    'higherIsBetter(if loss < 0.05 then 1 else 0)',
  ]),
  column: 'quality',
  axis: 'lr',
  rates: [0.01, 0.2, 0.3, pick(random, [0.4, 9])],
  methods: ['("A", 0, 1)', '("B", 0.5, 1)', '("twin", 0.5, 1)'],
});

function linesOf({ stop, repeat, seed, value, column, axis, rates, methods }: Study): string[] {
  const best = value.startsWith('lower') ? 'min' : 'max';
  return [
    `train quadratic([1, 3], noise: 0.3) with momentum(scale * ${axis}, beta) across workers(2, computeTime: 3 ms, jitter: 10%) ${stop}`,
    `vary (name, beta, scale) = [${methods}]`,
    `vary ${axis} = [${rates}]`,
    `repeat ${repeat}`,
    `seed ${seed}`,
    `let ${column} = ${value}`,
    `chart table(row: name, column: ${axis}, value: ${column})`,
    `chart table(row: name, value: ${best}(${column}, over: ${axis}))`,
    `chart table(row: name, value: loss[${axis}: arg${best}(${column}, over: ${axis})])`,
    `expect ${best}(${column}, over: ${axis})[name: "A"] <= ${best}(${column}, over: ${axis})[name: "B"]`,
  ];
}

/** The claim, and the numbers and winners of all tables by method. */
async function numbersOf(study: Study) {
  const { charts, expectations } = await reportOf(...linesOf(study));
  const rowsOf = (name: string) =>
    charts.filter(isSummary).map((table) => {
      const row = table.y.values.indexOf(name);
      return [
        table.cells[row],
        table.summary.deviations[row],
        summaryTable(table, table.summary).rows[row + 1].slice(1),
      ];
    });
  return [expectations.map(({ passed, measured }) => [passed, measured]), ...['A', 'B', 'twin'].map(rowsOf)];
}

describe('the numbers and winners of a random study', () => {
  it('do not depend on names, on the order of values, or on a method that diverges', async () => {
    const random = seededStream('studies');
    for (let k = 0; k < cases(20); k++) {
      const study = randomStudy(random);
      const expected = await numbersOf(study);
      for (const change of [
        { column: pick(random, ['valError', 'valAccuracy', 'speedup', 'cost']), axis: pick(random, ['alpha', 'eta']) },
        { rates: study.rates.toReversed(), methods: study.methods.toReversed() },
        { methods: ['("diverging", 0, 1e4)', ...study.methods] },
      ])
        assert.deepEqual(await numbersOf({ ...study, ...change }), expected, JSON.stringify([study, change]));
    }
  });

  it('are saved with the same bytes by the editor and the command line', async () => {
    const grid = linesOf({ ...randomStudy(seededStream('saved')), repeat: 3 });
    const search = [...grid.slice(0, 6).map((line) => line.replace('vary lr', 'search lr')), 'minimize loss'];
    for (const lines of [grid, search]) {
      await inFolder({ 'a.syncline': `experiment e {\n${lines.join('\n')}\n}` }, async ({ call }) => {
        const printed = async (format: string): Promise<string> =>
          (await call(['run', 'a.syncline', '--format', format])).stdout;
        const records = await printed('jsonl');
        const header: RunRecord = JSON.parse(records.split('\n')[0]);
        assert.ok(header.type === 'header' && header.plan && header.origin);
        const reader = createRunReader({
          experiment: header.plan.experiments[0],
          claimPlaces: header.claimPlaces ?? [],
          origin: header.origin,
        });
        const { report } = await startRunSession({
          experiment: 'e',
          file: 'a.syncline',
          start: async (onText) => onText(records),
          reader: { read: async (...args) => reader.read(...args), close() {} },
          onChange() {},
        }).ended;
        assert.ok(report);
        for (const { name, params, write } of EXPORTERS.filter((one) => ['latex', 'json', 'pdf'].includes(one.name)))
          assert.equal(write(defaultsOf(params), report), await printed(name), name);
      });
    }
  });
});
