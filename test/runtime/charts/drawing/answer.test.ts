import assert from 'node:assert/strict';
import fc from 'fast-check';
import type { ChartModel, ChartPoint, SeriesChartModel } from '../../../../runtime/api/report.ts';
import { answerOf } from '../../../../runtime/charts/drawing/answer.ts';

const axis = (label: string, unit = '') => ({ label, unit, scale: 'linear' as const });
const MIB = 2 ** 20;
const sizes = [1, 2, 4, 8].map((n) => n * MIB);

/** `lines`: values of y by name, at the places of x. */
function chart(
  kind: SeriesChartModel['kind'],
  [x, y]: readonly [SeriesChartModel['x'], SeriesChartModel['y']],
  places: readonly (number | string)[],
  lines: Readonly<Record<string, readonly number[]>>,
): SeriesChartModel {
  const pointsOf = (ys: readonly number[]): ChartPoint[] => ys.map((value, i) => ({ x: places[i], y: value }));
  const series = Object.entries(lines).map(([name, ys]) => ({ name, points: pointsOf(ys) }));
  return { kind, title: '', x, y, series };
}

const overSize = [axis('size', 'B'), axis('time', 's')] as const;

describe('what a chart says in words', () => {
  const cases: readonly (readonly [string, ChartModel, string | undefined])[] = [
    [
      'the best series, and where another takes over',
      chart('line', overSize, sizes, { ring: [4, 5, 6, 8], multitree: [1, 2, 5, 9] }),
      '`multitree` is fastest up to 4 MiB, then `ring`.',
    ],
    [
      'three ranges',
      chart('line', overSize, sizes, { a: [1, 5, 5, 5], b: [2, 1, 1, 3], c: [3, 3, 3, 1] }),
      '`a` is fastest at 1 MiB, `b` up to 4 MiB, then `c`.',
    ],
    [
      'one that is best everywhere',
      chart('line', [axis('size', 'B'), axis('busBandwidth', 'B/s')], sizes, {
        ring: [1, 2, 3, 4],
        nccl: [2, 3, 4, 5],
      }),
      '`nccl` has the highest busBandwidth at every size.',
    ],
    [
      'a tie is no win',
      chart('bar', [axis('alg'), axis('time', 's')], ['ring', 'tree'], { ecmp: [1, 1.38], spray: [1, 1] }),
      '`spray` is fastest at alg = `tree`, with a tie at alg = `ring`.',
    ],
    [
      'the winner at each of a few labels',
      chart('bar', [axis('alg'), axis('time', 's')], ['ring', 'tree'], { ecmp: [1, 3], spray: [2, 1] }),
      '`ecmp` is fastest at alg = `ring`; `spray` at alg = `tree`.',
    ],
    [
      'the number of wins at many labels',
      chart('bar', [axis('alg'), axis('time', 's')], ['a', 'b', 'c', 'd'], { ecmp: [1, 2, 2, 1], spray: [1, 1, 1, 2] }),
      '`spray` is fastest at 2 of 4 values of alg, and is tied at 1; `ecmp` wins at 1.',
    ],
    [
      'algorithms compete, and sizes do not',
      chart('bar', [axis('alg'), axis('time', 's')], ['ring', 'tree'], { '1 kB': [2, 1], '1 MB': [9, 8] }),
      '`tree` is fastest in every series.',
    ],
    [
      'nothing from the drawn points of curves',
      chart('line', [axis('wallClock', 's'), axis('testAccuracy')], [0, 1, 2], {
        a: [0.1, 0.5, 0.8],
        b: [0.1, 0.8, 0.9],
      }),
      undefined,
    ],
    ['nothing for equal series', chart('line', overSize, sizes, { a: [1, 2, 3, 4], b: [1, 2, 3, 4.01] }), undefined],
    ['nothing for a single line', chart('line', overSize, sizes, { a: [1, 2, 3, 4] }), undefined],
    [
      'nothing where neither low nor high is better',
      chart('line', [axis('size', 'B'), axis('nSteps')], sizes, { a: [1, 2, 3, 4], b: [2, 3, 4, 5] }),
      undefined,
    ],
    [
      'the best bar and the next',
      chart('bar', [axis('rule'), axis('wallClock', 's')], ['sgd', 'localSgd', 'adam'], { wallClock: [86.8, 31, 90] }),
      '`localSgd` is fastest: 31 s; `sgd` needs 2.8 times as long.',
    ],
    [
      'the best row of a heatmap with labels',
      {
        kind: 'heatmap',
        title: '',
        x: { ...axis('size', 'B'), values: sizes.slice(0, 2) },
        y: { ...axis('alg'), values: ['ring', 'tree'] },
        value: axis('time', 's'),
        cells: [
          [2, 3],
          [1, 4],
        ],
      },
      '`tree` is fastest at 1 MiB, and `ring` at 2 MiB.',
    ],
    [
      'the best cell of a heatmap',
      {
        kind: 'heatmap',
        title: '',
        x: { ...axis('lr'), values: [0.1, 1] },
        y: { ...axis('momentum'), values: [0, 0.9] },
        value: axis('loss'),
        cells: [
          [0.5, 0.3],
          [0.12, null],
        ],
      },
      'The lowest loss, 0.12, is at lr = 0.1, momentum = 0.9.',
    ],
  ];
  for (const [name, model, sentence] of cases) it(name, () => assert.equal(answerOf(model), sentence));

  it('does not name a winner within the spread of the runs', () => {
    const model = chart('bar', [axis('rule'), axis('loss')], ['a', 'b'], { loss: [1, 1.2] });
    const points = model.series[0].points.map((point) => ({ ...point, low: point.y - 0.2, high: point.y + 0.2 }));
    assert.equal(
      answerOf({ ...model, series: [{ name: 'loss', points }] }),
      '`a` and `b` do not differ clearly: 1 and 1.2.',
    );
  });
});

describe('sentences about random tables with ties', () => {
  const xs = [1, 2, 3, 4];
  const row = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: xs.length, maxLength: xs.length });
  type Table = Readonly<Record<string, readonly number[]>>;
  const tables = fc
    .array(row, { minLength: 2, maxLength: 3 })
    .map((rows): Table => Object.fromEntries(rows.map((ys, i) => ['abc'[i], ys])));
  const metrics = fc.constantFrom({ y: axis('loss'), sign: 1 }, { y: axis('accuracy'), sign: -1 });
  const leadersOf = (table: Table, sign: number): string[] =>
    xs.map((_, i) =>
      Object.keys(table)
        .filter((name) => Object.values(table).every((ys) => sign * table[name][i] <= sign * ys[i]))
        .join(''),
    );
  const namesIn = (text: string): string[] => text.match(/(?<=`)\w(?=`)/g) ?? [];
  const numbersIn = (text: string, pattern = /\d+(?:\.\d+)?/g): number[] => (text.match(pattern) ?? []).map(Number);

  it('count wins and ties, and give ranges, as the table does', () =>
    fc.assert(
      fc.property(tables, metrics, fc.boolean(), (table, { y, sign }, isNamed) => {
        const text = answerOf(chart('line', [axis('n'), y], isNamed ? [...'pqrs'] : xs, table));
        const leaders = leadersOf(table, sign);
        const wins = (name: string): number => leaders.filter((names) => names === name).length;
        const ties = (name: string): number =>
          leaders.filter((names) => names.length > 1 && names.includes(name)).length;
        if (text === undefined) return assert.equal(ties(''), xs.length);
        const names = namesIn(text);
        const shared = namesIn(/(then|, and) `.` and .*/.exec(text)?.[0] ?? '');
        assert.ok(
          names.every((name) => wins(name) > 0 || shared.includes(name)),
          text,
        );
        if (text.includes('every')) return assert.equal(wins(names[0]), xs.length);
        if (!text.includes('n = ')) {
          assert.equal(wins(names[0]), Math.max(...Object.keys(table).map(wins)));
          return assert.deepEqual(
            numbersIn(text),
            [wins(names[0]), xs.length, ties(names[0]), wins(names[1])].filter(Boolean),
          );
        }
        const [ranges, tied = ''] = text.split(', with ');
        const [earlier, last] = ranges.split(', and ');
        const ends = numbersIn(earlier, /(?<=n = )\d/g);
        if (last) assert.deepEqual(numbersIn(last), [xs.find((x) => x > Math.max(...ends))]);
        assert.ok(
          xs.every((x, i) => leaders[i].includes(names[ends.filter((end) => end < x).length])),
          text,
        );
        for (const own of leaders.slice(ends.at(-1)))
          assert.ok(
            shared.every((name) => own.includes(name)),
            text,
          );
        const places = xs.filter((_, i) => leaders[i].length > 1);
        assert.deepEqual(numbersIn(tied), places.length > 1 ? [places.length, xs.length] : places);
      }),
      { numRuns: 500 },
    ));

  it('name a curve only if it is strictly first or best', () =>
    fc.assert(
      fc.property(tables, metrics, (table, { y, sign }) => {
        const text = answerOf(chart('line', [axis('step'), y], xs, table));
        if (text === undefined) return;
        const [first, next] = namesIn(text);
        const last = leadersOf(table, sign)[xs.length - 1];
        if (text.includes('do not differ')) return assert.ok(last.includes(first) && last.includes(next), text);
        if (text.includes('ends with'))
          return assert.deepEqual([first, ...numbersIn(text)], [last, table[first].at(-1), table[next].at(-1)]);
        const [level, step, ratio] = numbersIn(text);
        const arrival = (name: string): number => xs[table[name].findIndex((value) => sign * value <= sign * level)];
        assert.ok(
          Object.keys(table).every((name) => (name === first ? arrival(name) === step : arrival(name) > step)),
          text,
        );
        assert.ok(Math.abs(ratio - arrival(next) / step) < 0.01, text);
      }),
      { numRuns: 500 },
    ));

  it('name one bar or cell only if no other equals it', () =>
    fc.assert(
      fc.property(row, (ys) => {
        const nBest = ys.filter((y) => y === Math.min(...ys)).length;
        const ofBars = answerOf(chart('bar', [axis('rule'), axis('loss')], [...'abcd'], { loss: ys })) ?? '';
        assert.deepEqual(
          [ofBars.includes('lowest'), namesIn(ofBars)[0]],
          [nBest === 1, 'abcd'[ys.indexOf(Math.min(...ys))]],
        );
        const grid = { x: { ...axis('a'), values: xs }, y: { ...axis('b'), values: [1] } };
        const ofCells = answerOf({ kind: 'heatmap', title: '', ...grid, value: axis('loss'), cells: [ys] }) ?? '';
        if (nBest === ys.length) assert.equal(ofCells, `The loss is ${ys[0]} in all 4 cells.`);
        else assert.equal(1 + (numbersIn(ofCells, /\d(?= more)/g)[0] ?? 0), nBest);
      }),
    ));
});
