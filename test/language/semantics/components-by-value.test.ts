/** A component has the same metrics and issues wherever it is built. */

import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { expectIssues } from '../marks.ts';
import { reportsOfText } from './functions/reports-of-text.ts';

/** `call` has `#` in the place of `argument`, and `line` has `#` in the place of the component. */
interface Case {
  readonly category: string;
  readonly call: string;
  readonly argument: string;
  readonly type?: string;
  /** Another component of the category, with other metrics if possible. */
  readonly other: string;
  readonly line: string;
  readonly codes: readonly string[];
}

const OPTIMIZER = { category: 'optimizer', other: 'adam(0.1)', line: 'train quadratic([1, 4]) with # for 10 steps' };
const WORKERS = {
  category: 'workers',
  other: 'workers(2)',
  line: 'train quadratic([1]) with sgd(0.1) across # for 3 steps',
};
const TOPOLOGY = { category: 'topology', other: 'line(4, bandwidth: 1 GB/s)', line: 'allreduce 1 MB on # using ring' };

const CASES: readonly Case[] = [
  {
    category: 'problem',
    call: 'quadratic([#])',
    argument: '1',
    other: 'softmaxRegression(iris)',
    line: 'train # with sgd(0.1) for 3 steps',
    codes: [],
  },
  { ...OPTIMIZER, call: 'momentum(0.01, momentum: #)', argument: '9', codes: ['value/range'] },
  { ...OPTIMIZER, call: 'sgd(0.1, schedule: warmup(#))', argument: '2.5', codes: ['value/range'] },
  { ...OPTIMIZER, call: 'sgd(0.1, schedule: warmup(#))', argument: '1000', codes: ['train/run-length'] },
  { ...OPTIMIZER, call: 'sgd(#)', argument: '5', codes: ['optimizer/unstable'] },
  { ...WORKERS, call: 'workers(#)', argument: '4', codes: [] },
  { ...WORKERS, call: 'workers(#, errorFeedback: true)', argument: '4', codes: ['train/no-effect'] },
  { ...TOPOLOGY, call: 'ring(#, bandwidth: 1 GB/s)', argument: '4.5', codes: ['value/range'] },
  {
    ...TOPOLOGY,
    call: 'h100(2, networkBandwidth: #)',
    argument: '400 GB/s',
    type: 'bandwidth',
    codes: ['algorithm/idle', 'unit/bits-or-bytes'],
  },
  {
    category: 'workload',
    call: 'transformer(layers: #, hidden: 64, heads: 2)',
    argument: '2',
    other: 'resnet50',
    line: 'allreduce # on ring(4, bandwidth: 1 GB/s) using ring',
    codes: [],
  },
];

/** Declarations, the expression of the component, and further lines of the experiment. */
function formsOf({ category, call, argument, type = 'real', other }: Case): readonly (readonly string[])[] {
  const [written, open] = [argument, 'p'].map((value) => call.replace('#', value));
  const make = `fn make(p: ${type}) = ${open}`;
  const made = `make(${argument})`;
  return [
    [`let one = ${written}`, 'one'],
    [make, made],
    [`fn make(p: ${type} = ${argument}) { let one = ${other}\n if true { one = ${open} }\n return one }`, 'make()'],
    [`${make}\n${category} one = ${made}`, 'one'],
    [`${make}\nfn pass(c: ${category}, k: count) = if k == 0 then c else pass(c, k - 1)`, `pass(${made}, 2)`],
    [make, `(if 1 > 2 then ${other} else ${made})`],
    [`${make}\nlet all = reversed([${other}] + [${made}])`, 'all[0]'],
    [make, 'one', `vary one = [${made}]`],
    ['', 'one', `vary one = [${open} for p in [${argument}]]`],
    [`${make}\nlet pairs = [(1, ${made})]`, 'one', 'vary (index, one) = pairs'],
    ['import "./other.syncline"', made],
  ];
}

let imported = '';
const analyzeMain = createAnalyzer(builtinCatalog, async () => imported);

async function outcomeOf(text: string) {
  const { issues, planned } = await analyzeMain(text, 'file:///project/main.syncline');
  const experiment = planned?.plan.experiments[0];
  return {
    codes: issues.map(({ code }) => code).sort(),
    severities: issues.map(({ severity }) => severity).sort(),
    metrics: experiment?.metrics,
    traits: experiment?.traits,
  };
}

describe('a component that is built elsewhere', () => {
  for (const one of CASES) {
    const { call, argument, type = 'real', line, codes } = one;
    const written = call.replace('#', argument);
    it(`is checked like \`${written}\``, async () => {
      imported = `fn make(p: ${type}) { return ${call.replace('#', 'p')} }`;
      const expected = await outcomeOf(`experiment e { ${line.replace('#', written)} }`);
      assert.deepEqual(expected.codes, codes);
      for (const [declarations, component, lines = ''] of formsOf(one)) {
        const text = `${declarations}\nexperiment e { ${line.replace('#', component)}\n${lines} }`;
        assert.deepEqual({ text, ...(await outcomeOf(text)) }, { text, ...expected });
      }
    });
  }

  it('is not checked if no experiment uses it', () =>
    expectIssues(`
      fn heavy(m: real) = momentum(0.01, momentum: m)
      let unused = heavy(9)
      experiment e { train quadratic([1]) with (if false then unused else heavy(0.5)) for 3 steps }
    `));

  it('has the category that fits its arguments, if kinds share its name', () =>
    expectIssues(`
      let buckets = bucket(25 MB)
      let times = [fixed(10 ms), exponential(10 ms)]
      fn first(laws: list<law>) = laws[0]
      fn same(one: overlap) = one
      let time = first(times)
      let hidden = same(buckets)
    `));

  it('is an error if it has no value at any point', () =>
    expectIssues(`
      fn part(k: count) = ring([4, 5][k], bandwidth: 1 GB/s)
      experiment e { allreduce 1 MB on part(7) using ring }
                                       ^^^^^^^ value/range every run would fail
    `));
});

describe('a computed argument of a function', () => {
  it('gets a warning if it is outside the type of its parameter', () =>
    expectIssues(`
      fn levels(k: count) = if k <= 1 then 0 else 1 + levels(k / 2)
      fn rest(share: fraction) = 1 - share
      let deep = levels(6) + levels(8)
                 ^^^^^^^^^ warning argument/range \`k\` of \`levels\` must be an integer, found 1.5
      experiment e {
        train quadratic([1]) with sgd(0.1) for n steps
        vary n = [1, 2]
        let scaled = loss * rest(n)
                            ^^^^^^^ warning argument/range at most 1, found 2 (at n = 2)
        let guarded = if n < 2 then rest(n) else 0
        expect loss > rest(n) where n < 2
      }
    `));
});

describe('an invalid default', () => {
  const USES = [
    ['fn own(p: bandwidth = 25) = p', 'allreduce 1 MB on ring(4, bandwidth: own(#)) using ring', '1 GB/s'],
    ['fn own(p: count = 0.5) { return p }', 'train quadratic([1]) with sgd(0.1) for own(#) steps', '3'],
    ['optimizer own(p: positive = -1) { x = x - p * gradient }', 'train quadratic([1]) with own(#) for 3 steps', '0.1'],
    [
      'topology own(p: count = none) { use ring(p, bandwidth: 1 GB/s) as part }',
      'allreduce 1 MB on own(#) using ring',
      '4',
    ],
  ];
  for (const [declaration, line, argument] of USES) {
    it(`is an error only where it is used: ${declaration}`, async () => {
      imported = declaration;
      const experiments = [argument, '', argument].map(
        (value, i) => `experiment e${i} { ${line.replace('#', value)} }`,
      );
      const text = ['import "./other.syncline"', ...experiments].join('\n');
      const { issues, partial } = await analyzeMain(text, 'file:///project/main.syncline');
      assert.deepEqual(
        issues.map(({ code, place }) => [code, place.startLine]),
        [['import/broken', 2]],
      );
      assert.deepEqual(
        partial?.stopped.map(({ name }) => name),
        ['e1'],
      );
      const below = await outcomeOf(`${experiments[1]}\n${declaration}`);
      assert.deepEqual(below.severities, ['error']);
    });
  }
});

describe('a parameter with the name of a built-in variable', () => {
  it('is read if the variable cannot replace it', async () => {
    const textWith = (first: string, second: string): string => `
      aggregator wrapped(${first}: aggregator = median, ${second}: list<real> = [2]) { result = ${second}[0] * ${first}(all) }
      experiment e { train quadratic([1]) with sgd(0.1) across workers(4, aggregator: wrapped) for 3 steps }`;
    const hidden = textWith('step', 'dimension');
    assert.deepEqual((await outcomeOf(hidden)).codes, ['name/hidden', 'name/hidden']);
    assert.deepEqual((await reportsOfText(hidden))[0].rows, (await reportsOfText(textWith('inner', 'scale')))[0].rows);
  });
});
