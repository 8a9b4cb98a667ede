/** What is said about the data of a training before it runs. */

import assert from 'node:assert/strict';
import { samplesIn } from '../../runtime/plugins/datasets/from-csv/samples.ts';
import { hover, labels, services } from './editor/editor-harness.ts';
import { expectIssues } from './marks.ts';

describe('the data of a training', () => {
  it('are not called missing if their file is incomplete', () =>
    expectIssues(`
      let data = fromArrays("./cut.gz")
                            ^^^^^^^^^^ file/unreadable found an incomplete or damaged one
    `));

  it('get a warning of a missing intercept, and none of a missing header or an id', () =>
    expectIssues(`
      problem a = softmaxRegression(fromCsv("./headless.csv"))
      problem b = leastSquares(fromCsv("./rents.csv", label: "rent"), intercept: true)
      problem c = leastSquares(fromCsv("./rents.csv", label: "rent", omit: ["Id"], standardized: false))
                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning problem/intercept
    `));

  it('are an error if their file has two readings', () =>
    expectIssues(`
      problem a = leastSquares(fromCsv("./years.csv"))
                               ^^^^^^^^^^^^^^^^^^^^^^ dataset/header
      problem b = leastSquares(fromCsv("./totals.csv"))
                               ^^^^^^^^^^^^^^^^^^^^^^^ dataset/sum-row
      problem c = leastSquares(fromCsv("./limits.csv"))
                               ^^^^^^^^^^^^^^^^^^^^^^^ dataset/ambiguous
    `));

  it('are an error if an experiment leaves open how they are read', () =>
    expectIssues(`
      problem own(data: dataset) {
        state w = [1]
        loss = mean((w[0] - labels(data)) ^ 2)
      }
      problem a = own(fromCsv("./signs.csv"))
                      ^^^^^^^^^^^^^^^^^^^^^^ problem/two-labels
      dataset rents = fromCsv("./rents.csv", label: "rent")
                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ dataset/two-readings
      experiment b { train p with sgd(0.01) for 1 steps vary p = [own(rents), leastSquares(rents)] }
      experiment c { train leastSquares(fromCsv("./rents.csv")) with sgd(0.1) for 1 steps expect testLoss > 0 }
                                        ^^^^^^^^^^^^^^^^^^^^^^ dataset/no-test
    `));

  it('get a warning of mixed currencies', () =>
    expectIssues(`
      problem a = softmaxRegression(fromCsv("./currencies.csv"))
                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning dataset/amounts mixes \`$\` and \`€\`
    `));

  it('can lack labels, unless the problem needs them', () =>
    expectIssues(`
      let points = fromCsv("./xyz.csv", labels: none)
      problem b = leastSquares(points)
                               ^^^^^^ problem/data needs labels, found none
    `));

  it('take a declared name `none` for its value', () =>
    expectIssues(`
      let none = 0
      problem a = leastSquares(fromCsv("./xyz.csv", label: "x", judged: none), intercept: true)
    `));

  it('are not called a measurement where a problem takes no data', () =>
    expectIssues(`
      problem a = quadratic(fromCsv("./xyz.csv", label: "z"))
                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ type/mismatch found a dataset
    `));

  it('have their labels in the column with a usual name', () => {
    const labelOf = (head: string) =>
      samplesIn({ file: `${head}\n1,0,1\n2,1,3\n`, label: '', standardized: true }).target?.header;
    const heads = ['label,p1,p2', 'x,y,weight', 'a,Target,b', 'y,x1,x2', 'x,y,class', 'a,b,c'];
    assert.deepEqual(heads.map(labelOf), ['label', 'y', 'Target', 'y', 'class', 'c']);
  });

  it('are described in the hover of their call, their path and their declaration', async () => {
    const files = services.shared.workspace.FileSystemProvider;
    const { readFile } = files;
    files.readFile = async () => 'a,b,kind\n1,,x\n2,1,y\n3,2,x\n';
    try {
      for (const text of [
        'experiment e { train softmaxRegression(from|Csv("./a.csv")) with sgd(1) for 1 steps }',
        'problem p = softmaxRegression(fromCsv("./a|.csv"))',
        'problem p|p = softmaxRegression(fromCsv("./a.csv"))',
      ]) {
        const said =
          '3 training and no test samples of 2 numbers, 2 classes; the labels are the column `kind`; 1 missing';
        assert((await hover(text)).includes(said), text);
      }
    } finally {
      files.readFile = readFile;
    }
  });

  it('show each column in the hover of their call, as their problem reads it', async () => {
    const files = services.shared.workspace.FileSystemProvider;
    const { readFile } = files;
    files.readFile = async () => 'id,t (min),kind,price\n7,1,a|b,$5.50\n9,,c,$6\n8,2,c,$7\n';
    try {
      const text = await hover('problem p = leastSquares(from|Csv("./a.csv", omit: ["id"]))');
      const rows = [
        '| id | omitted | 7 · 9 · 8 |',
        '| t (min) | numeric feature, converted from min (times 60) | 60 · *missing* · 120 |',
        '| kind | 2 indicator features | a\\|b · c · c |',
        '| price | real label, read as amounts in \\$ | 5.5 · 6 · 7 |',
      ];
      assert(text.replaceAll('&emsp;', '').includes(rows.join('\n')), text);
      assert(text.includes('`t (min)` is converted from min (times 60)'), text);
      const rowOf = (prefix: string): string => Array.from({ length: 100 }, (_, i) => `${prefix}${i}`).join();
      files.readFile = async () => ['c', '1', '2'].map(rowOf).join('\n');
      assert.match(await hover('problem p = leastSquares(from|Csv("./wide.csv"))'), /c0 \*and 98 more\*.*\n\| c99/);
    } finally {
      files.readFile = readFile;
    }
  });

  it('complete their column names, inside and outside of quotes', async () => {
    const files = services.shared.workspace.FileSystemProvider;
    const { readFile } = files;
    files.readFile = async () => 'Id,height (m),kind\n1,5,x\n2,1,y\n3,2,x\n';
    const offered = async (args: string) =>
      (await labels(`problem p = softmaxRegression(fromCsv("./a.csv", ${args}))`)).filter((label) =>
        label.startsWith('"'),
      );
    try {
      for (const args of ['omit: |', 'omit: [|]', 'features: ["|"]', 'categorical: ["he|', 'label: "k|"'])
        assert.deepEqual(await offered(args), ['"Id"', '"height (m)"', '"kind"'], args);
      assert.deepEqual(await offered('omit: ["Id", "|"]'), ['"height (m)"', '"kind"']);
      files.readFile = async () => '2020,2021\n1,5\n2,1\n';
      assert.deepEqual(await offered('omit: ["|"]'), ['"0"', '"1"']);
      assert.deepEqual(await offered('omit: ["|"], header: true'), ['"2020"', '"2021"']);
    } finally {
      files.readFile = readFile;
    }
  });

  it('get a warning if a classifier has one class', () =>
    expectIssues(`
      experiment e {
        train softmaxRegression(fromCsv("./same.csv")) with sgd(0.1) for 1 steps
                                ^^^^^^^^^^^^^^^^^^^^^ warning problem/classes all samples have the same label
      }
    `));

  it('get a warning if the workers need more memory than there is', () =>
    expectIssues(`
      experiment e {
                 ^ warning experiment/too-many-runs
        train network([dense(49, 20_000), dense(20_000, 10)], batch: 1) with localSgd(0.1, period: 1)
          across workers(1_000_000) for 1 steps
                 ^^^^^^^^^^^^^^^^^^ warning train/memory at least 9.6 TB of memory, mostly for 1,000,001 copies
      }
    `));
});
