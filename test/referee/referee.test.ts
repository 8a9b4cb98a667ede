/** Answers, default tables and default charts follow from the runs, as judged by a program that shares no code with the reports. */
import assert from 'node:assert/strict';
import type { Note } from '../../runtime/api/note.ts';
import type { Statement } from '../../runtime/api/statement.ts';
import type { AnswerCell, AnswerTable } from '../../runtime/charts/tables/answer-table.ts';
import { pick, seededStream } from '../seeded.ts';
import { bySize } from '../size.ts';
import { judge, type Review, type Submission } from './judge.ts';
import { type Study, studyOf } from './studies.ts';
import { submit } from './submit.ts';

const N_STUDIES = bySize({ reduced: 4, complete: 20, exhaustive: 1000 });
const N_CHARTED = bySize({ reduced: 0, complete: 20, exhaustive: 500 });
const BATCH = 100;

async function review(study: Study): Promise<Review> {
  const submission = await submit(study);
  const found = judge(submission);
  assert.deepEqual(found.findings, [], [...study.lines, submission.report.answer?.text, ...found.findings].join('\n'));
  return found;
}

/** The period changes the speed of a method, so its best final loss is often not its fastest setting. */
function timedGrid(index: number): Study {
  const random = seededStream(`timed grid ${index}`);
  const curvatures = Array.from({ length: 4 }, () => 0.5 + random.integer(35) / 10);
  const workers = `workers(4, computeTime: ${pick(random, [10, 100])} ms, gradient: 100 MB)`;
  const network = `switched(4, bandwidth: ${pick(random, [1, 10])} Gbps)`;
  const rival = pick(random, ['scaffold(lr, period: h)', 'momentum(lr, 0.5)', 'ef21(sgd(lr), topK(25%))']);
  return {
    lines: [
      `train quadratic([${curvatures}]) with method across ${workers} on ${network} using ring for 32 steps`,
      `vary method = [localSgd(lr, period: h), ${rival}]`,
      `vary lr = ${pick(random, ['[0.02, 0.1]', '[0.05, 0.2]'])}`,
      'vary h = [1, 4, 16]',
    ],
  };
}

/** A step of `localSgd` is cheap, so it can use up its steps before the others arrive, and then nobody has won. */
const openRace = (limit: number, ...rivals: readonly string[]): Study => ({
  lines: [
    `train quadratic([1]) with method across workers(2, computeTime: 100 ms, gradient: 100 MB) on switched(2, bandwidth: 1 Gbps) using ring until loss <= 0.001 within ${limit} steps`,
    `vary method = [${['sgd(0.5)', 'localSgd(0.1, period: 30)', ...rivals].join(', ')}]`,
  ],
});

describe('the referee, given a rival that was stopped at a lower cost', () => {
  for (const rivals of [[], ['momentum(0.2, 0.1)']]) {
    it(`finds no winner among ${2 + rivals.length} methods, and objects to one in the JSON`, async () => {
      const right = await submit(openRace(20, ...rivals));
      const comparison = right.report.comparison!;
      const [main] = comparison.criteria;
      assert.equal(main.conditions[0].winner, undefined);
      assert.deepEqual(judge(right).findings, []);

      const criteria = [{ ...main, conditions: [{ ...main.conditions[0], winner: 'sgd' }] }];
      const { findings } = judge({ ...right, report: { ...right.report, comparison: { ...comparison, criteria } } });
      for (const kind of ['winner/stars', 'winner/headline'])
        assert.ok(
          findings.some((text) => text.startsWith(kind)),
          kind,
        );
    });
  }

  it('finds that this rival wins with a longer limit', async () => {
    const right = await submit(openRace(40));
    assert.equal(right.report.comparison?.criteria[0].conditions[0].winner, 'localSgd');
    assert.deepEqual(judge(right).findings, []);
  });
});

describe('the referee, given a tuned grid in which no setting reaches the target', () => {
  it('accepts a default table with one setting of each method', async () => {
    await review({
      lines: [
        'train quadratic([1, 4]) with method until loss <= 0.001 within 5 steps',
        'vary method = [sgd(lr), adam(lr)]',
        'vary lr = [0.01, 0.03]',
        'minimize steps',
      ],
    });
  });
});

describe('the referee, given leaders with the same curve whose arrivals are ranges', () => {
  it('finds the same verdict in both orders', async () => {
    const linesOf = (algorithms: string): readonly string[] => [
      'train quadratic(dimension: 4, condition: 10, noise: 0.1) with method across workers(4, computeTime: 100 ms, gradient: 10 MB) on switched(4, bandwidth: 25 Gbps) using alg for 48 steps',
      'vary method = [momentum(0.1, 0.9), adam(0.1), localSgd(0.1, period: 4)]',
      `vary alg = [${algorithms}]`,
      'repeat 3',
      'chart line(x: bytesUploaded, y: loss, series: method)',
    ];
    await review({ lines: linesOf('ring, parameterServer'), reversed: linesOf('parameterServer, ring') });
  });

  it('finds the arrival of a beaten twin after as many steps', async () => {
    const { report } = await submit({
      lines: [
        'train quadratic(dimension: 4, condition: 10, noise: 0.1) with method across workers(4, computeTime: 100 ms, gradient: 10 MB) on switched(4, bandwidth: 2 Gbps) using alg for 48 steps',
        'vary method = [momentum(0.1, 0.9), adam(0.1), localSgd(0.1, period: 4)]',
        'vary alg = [ring, parameterServer]',
        'repeat 3',
      ],
    });
    const { ranking } = report.comparison!.criteria[0].conditions[0];
    const timeOf = (alg: string): number => Number(ranking.find(({ name }) => name === `adam, ${alg}`)?.value);
    // A step computes for 100 ms. A ring sends 15 MB over a link, and a server 60 MB, at 250 MB/s.
    assert.ok(Math.abs(timeOf('parameterServer') / 0.34 - timeOf('ring') / 0.16) < 1e-6, JSON.stringify(ranking));
  });
});

describe('the referee', () => {
  const reviews: Review[] = [];
  const reviewOf = async (index: number): Promise<Review> => (reviews[index] ??= await review(studyOf(index)));

  for (let start = 0; start < N_STUDIES; start += BATCH) {
    const end = Math.min(N_STUDIES, start + BATCH);
    it(`finds nothing in the studies ${start} to ${end - 1}`, async () => {
      for (let index = start; index < end; index++) await reviewOf(index);
    });
  }

  for (let start = 0; start < N_CHARTED; start += BATCH) {
    const end = Math.min(N_CHARTED, start + BATCH);
    it(`finds every clear difference of a chart stated in the studies ${start} to ${end - 1}`, async () => {
      for (let index = start; index < end; index++) await review(studyOf(index, true));
    });
  }

  it('leaves at most 5 % of the answering sentences unchecked', async () => {
    for (let index = 0; index < N_STUDIES; index++) await reviewOf(index);
    const unchecked = reviews.flatMap((one) => one.unchecked);
    const nAnswers = reviews.reduce((sum, one) => sum + one.nAnswers, 0);
    assert.ok(unchecked.length <= 0.05 * nAnswers, unchecked.join('\n'));
  });

  it('finds no row of a timed grid that beats its named winner', async () => {
    for (let index = 0; index < bySize({ reduced: 0, complete: 6, exhaustive: 60 }); index++)
      await review(timedGrid(index));
  });
});

describe('the referee, given a planted error', () => {
  const SGD = { method: 'sgd', lr: 0.3 };
  const MOMENTUM = { method: 'momentum', lr: 0.01 };
  let right: Submission;

  before(async () => {
    right = await submit({
      lines: [
        'train quadratic([1, 4]) with if method == "sgd" then sgd(lr) else momentum(lr, 0.9) for 20 steps',
        'vary method = ["sgd", "momentum"]',
        'vary lr = [0.01, 0.3]',
      ],
    });
    assert.deepEqual(judge(right), { findings: [], nAnswers: 1, unchecked: [] });
  });

  function withSentence(change: (note: Note) => Partial<Note>): Submission {
    const [note] = right.report.answer!.sentences!;
    return { ...right, report: { ...right.report, answer: { text: '', sentences: [{ ...note, ...change(note) }] } } };
  }

  const withText = (from: string | RegExp, to: string): Submission =>
    withSentence(({ text }) => ({ text: text.replace(from, to) }));

  const withStatement = (kind: Statement['kind'], points: Statement['points'], value?: number): Submission =>
    withSentence(({ statements = [] }) => ({
      statements: [...statements, { ...statements[0], kind, points, value, axis: 'lr' }],
    }));

  const withTable = (from: string | RegExp, to: string): Submission => ({
    ...right,
    latex: right.latex.replace(from, to),
  });

  const PLANTED: readonly (readonly [error: string, finding: string, plant: () => Submission])[] = [
    ['a changed digit', 'false/number', () => withText('0.159', '0.149')],
    ['exchanged values', 'false/number', () => withText(/(3.18e-7)(.*)(0.159)/, '$3$2$1')],
    ['the name of the loser', 'false/name', () => withText('`sgd`', '`momentum`')],
    ['a losing winner', 'false/wins', () => withStatement('wins', [MOMENTUM])],
    ['a winner at a bad setting', 'false/wins', () => withStatement('wins', [{ ...SGD, lr: 0.01 }])],
    ['a point that never ran', 'false/point', () => withStatement('wins', [{ ...SGD, lr: 1 }])],
    ['a wrong value', 'false/value', () => withStatement('value', [SGD], 0.159)],
    ['a wrong factor', 'false/ratio', () => withStatement('ratio', [SGD, MOMENTUM], 2)],
    ['a wrong lowest', 'false/best', () => withStatement('best', [MOMENTUM])],
    ['a wrong last place', 'false/worst', () => withStatement('worst', [SGD])],
    ['a wrong tie', 'false/near', () => withStatement('near', [SGD, MOMENTUM], 0.01)],
    ['a denied lead', 'false/unclear', () => withStatement('unclear', [SGD, MOMENTUM])],
    ['a wrong direction', 'false/rises', () => withStatement('rises', [{ ...SGD, lr: 0.01 }, SGD])],
    ['a winner without a mark', 'table/bold', () => withTable('textbf', 'textrm')],
    ['a marked loser', 'table/bold', () => withTable('& 0.159', '& \\textbf 0.159')],
    ['a table of another quantity', 'table/value', () => withTable('& 0.159', '& 0.200')],
    ['another question', 'question', () => ({ ...right, study: { ...right.study, asked: ['steps'] } })],
  ];

  for (const [error, finding, plant] of PLANTED) {
    it(`finds ${error}`, () => {
      const kinds = judge(plant()).findings.map((text) => text.split(':')[0]);
      assert.ok(kinds.includes(finding), String(kinds));
    });
  }

  it('does not count a sentence with a further number as checked', () => {
    assert.equal(judge(withText(/\.$/, ', 7 times less.')).unchecked.length, 1);
  });
});

describe('the referee, given a planted error on the first screen', () => {
  let right: Submission;

  before(async () => {
    right = await submit({
      lines: [
        'train softmaxRegression(iris, batch: 8) with method for 20 steps',
        'vary method = [sgd(0.001), momentum(0.05), adam(0.001)]',
        'repeat 3',
      ],
    });
    assert.deepEqual(judge(right).findings, []);
  });

  function withRows(change: (rows: AnswerTable['rows']) => AnswerTable['rows']): Submission {
    const table = right.overview.table!;
    return { ...right, overview: { ...right.overview, table: { ...table, rows: change(table.rows) } } };
  }

  const withCell = (row: number, column: number, change: Partial<AnswerCell>): Submission =>
    withRows((rows) =>
      rows.with(row, { ...rows[row], cells: rows[row].cells.with(column, { ...rows[row].cells[column], ...change }) }),
    );

  const withHeadline = (headline: string): Submission => ({ ...right, overview: { ...right.overview, headline } });

  const PLANTED: readonly (readonly [error: string, finding: string, plant: () => Submission])[] = [
    ['a loser in the headline', 'overview/headline', () => withHeadline('`momentum` and `sgd` are best.')],
    ['a headline without the winner', 'overview/headline', () => withHeadline('There is no clear winner.')],
    ['a wrong lead', 'overview/lead', () => withHeadline('`momentum` ends with the lowest loss, 0.5 below `adam`.')],
    ['reversed rows', 'overview/order', () => withRows((rows) => rows.toReversed())],
    ['a row with another name', 'overview/name', () => withRows((rows) => rows.with(0, { ...rows[0], label: 'sgd' }))],
    ['a wrong mean', 'overview/value', () => withCell(0, 0, { text: '0.001' })],
    ['a winner without a mark', 'overview/mark', () => withCell(0, 0, { mark: undefined })],
    ['a marked loser', 'overview/mark', () => withCell(2, 0, { mark: 'best' })],
    ['a loser that is called noisy', 'overview/mark', () => withCell(2, 0, { mark: 'noisy' })],
    ['a wrong interval', 'overview/interval', () => withCell(0, 0, { interval: '± 0.999' })],
    ['a wrong companion', 'overview/companion', () => withCell(0, 1, { text: '0.123' })],
  ];

  for (const [error, finding, plant] of PLANTED) {
    it(`finds ${error}`, () => {
      const kinds = judge(plant()).findings.map((text) => text.split(':')[0]);
      assert.ok(kinds.includes(finding), String(kinds));
    });
  }
});

describe('the referee, given a search whose fresh seeds choose the second best trial', () => {
  it('objects if the rival is better on the fresh seeds too', async () => {
    const right = await submit({
      lines: [
        'train quadratic([1], noise: 1) with sgd(lr) for 200 steps',
        'search lr = [0.005, 0.02, 0.1, 0.3, 1]',
        'minimize loss',
        'seed 180',
      ],
    });
    assert.deepEqual(judge(right).findings, []);

    const { lr } = right.report.searches![0].best[0].axes;
    const records = right.records.map((record) =>
      record.type === 'summary' && 'isFresh' in record && record.axes.lr !== lr
        ? { ...record, metrics: { ...record.metrics, loss: 1e-9 } }
        : record,
    );
    assert.match(judge({ ...right, records }).findings.join(), /false\/best-trial/);
  });
});
