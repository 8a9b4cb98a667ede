/** A data set from a CSV file. */

import { type DatasetShape, defineDataset, type SplitDataset } from '../../api/dataset.ts';
import type { Finding } from '../../api/issue.ts';
import type { Dataset } from '../../api/oracles.ts';
import { findingOf } from '../../base/index.ts';
import { describeSamples, splitSamples, testRows } from '../../training/index.ts';
import { type Choice, labelArgument, samplesIn } from './from-csv/samples.ts';

export const fromCsv = defineDataset({
  name: 'fromCsv',
  since: '0.2.0',
  summary: 'Samples from a CSV or Parquet file with a header: `height,weight,class`.',
  doc: `One sample per row. One column has the labels, and every other one is a feature. Unless the \`label\` argument names it, the label column is the column called \`label\`,
\`target\`, \`class\` or \`y\`, or else the last; a warning appears if both are possible. The pandas index is not treated as a column. Words, and integers
with up to 20 different values, are classes; other numbers are real labels.

- **Features** that are numbers are standardized to mean 0 and standard deviation 1, unless \`standardized\` is false. Missing values are replaced by the mean.
- **Words** among the features, up to 20 different ones, become one feature per word: 1 for the word of the row and 0 for the others.
- **Ignored** are rows without a label, and columns with more than 20 different words; a warning names them.
- **Units** can be in a row below the header. Sizes, times and rates are converted to base units; others, such as \`EUR\`, are named in a warning.
- **Comments** start with \`#\` and a blank. Rows that start with a spreadsheet error such as \`#N/A\`, or with a name such as \`#7\`, are data.

In each class, every \`judged\`-th row is a test sample. The table can come from a spreadsheet: commas, semicolons or tabs, decimal points
or commas. A file whose name ends with \`.parquet\` is read as Parquet, with any compression that pandas writes. Tables may be compressed
with gzip, bzip2, Zstandard or ZIP, and may be up to 64 MiB. Hover and results say what was selected.

**Validated** training on a table of the iris flowers equals training on \`iris\`.`,
  cites: [],
  params: {
    file: {
      kind: 'file',
      isLarge: true,
      doc: 'Path of the file in quotes, relative to this file.',
      suggestions: ['"./mine.csv"'],
      samples: [
        'a,b,class\n1,2,x\n2,1,y\n1,3,x\n3,1,y\n0,2,x\n4,1,y\n1,2,x\n2,0,y\n1,4,x\n3,2,y',
        'x,y\n0,1\n1,3\n2,5.5\n3,7',
      ],
    },
    label: {
      kind: 'text',
      default: '',
      doc: 'Name of the column with the labels; if empty, the column called `label`, `target`, `class` or `y`, or else the last column.',
      suggestions: ['"class"'],
    },
    standardized: {
      kind: 'boolean',
      default: true,
      doc: 'Whether every feature is scaled to mean 0 and standard deviation 1 over all samples.',
    },
    judged: {
      kind: 'count',
      default: 5,
      doc: 'With n, every n-th sample is a test sample; 0 for no test samples.',
      suggestions: ['0', '5', '10'],
    },
    client: {
      kind: 'text',
      optional: true,
      isAdded: true,
      doc: 'Name of the column that identifies the client of each row, for `split: byClient`. It is not a feature.',
      suggestions: ['"client"'],
    },
    labels: {
      kind: 'choice',
      optional: true,
      isAdded: true,
      doc: 'How numeric labels are read. By default, up to 20 different integers are classes, except in problems that only do regression.',
      choices: { classes: 'Each different label is a class.', real: 'Labels keep their values, as for regression.' },
    },
  },
  examples: ['fromCsv("./mine.csv", label: "class")'],
  calledElsewhere: ['fromparquet'],
  check: (values): readonly Finding[] => {
    try {
      const { notes, doubt } = samplesIn(values);
      const leftOut = (message: string): Finding => ({
        code: 'dataset/left-out',
        severity: 'warning',
        message,
        param: 'file',
      });
      return [...(doubt ? [doubt] : []), ...notes.map(leftOut)];
    } catch (error) {
      return [findingOf(error, 'dataset/format')];
    }
  },
  forRegression: (values) => ({ ...values, labels: values.labels ?? 'real' }),
  textLabels(values) {
    const { label, hasTextLabels, numeric } = samplesIn(values);
    return hasTextLabels ? { column: label, instead: numeric.toReversed().map(labelArgument) } : undefined;
  },
  shape: (values) => splitOf(values).shape,
  altersData(values) {
    const { nFilled, notes } = samplesIn(values);
    return nFilled > 0 || notes.length > 0;
  },
  describe(values) {
    const { shape } = splitOf(values);
    const { all, label, nFilled, notes, encodedRemarks } = samplesIn(values);
    const filled = nFilled === 1 ? '1 missing number has' : `${nFilled.toLocaleString('en')} missing numbers have`;
    const remarks = [
      `the labels are the column \`${label}\``,
      ...(nFilled > 0 ? [`${filled} the mean`] : []),
      ...(encodedRemarks ? [`each text in the column \`${encodedRemarks}\` is a feature`] : []),
      ...notes,
    ];
    return describeSamples(shape, all.nSamples - shape.nSamples, { remarks });
  },
  build: (values) => splitOf(values).build(),
});

/** The samples are only copied for a run. */
interface Split {
  readonly shape: DatasetShape;
  build(): SplitDataset;
}

function createSplit(all: Dataset, judged: number): Split {
  const { nFeatures, nClasses, labels, clients } = all;
  const isTest = testRows(labels, nClasses, judged);
  const nSamples = isTest.filter((test) => !test).length;
  const nClients = clients && new Set(clients.filter((_, row) => !isTest[row])).size;
  let built: SplitDataset | undefined;
  return {
    shape: { nSamples, nFeatures, nClasses, ...(clients && { nClients }) },
    build() {
      built ??= splitSamples(all, judged);
      return built;
    },
  };
}

/** By the samples and `judged`, because the editor asks after each key press. */
const splits = new WeakMap<Dataset, Map<number, Split>>();

function splitOf(values: Choice & { readonly judged: number }): Split {
  const { all } = samplesIn(values);
  const known = splits.get(all) ?? new Map<number, Split>();
  const split = known.get(values.judged) ?? createSplit(all, values.judged);
  splits.set(all, known.set(values.judged, split));
  return split;
}
