/** Summary tables for papers: methods as rows, data sets as columns. */
import { defineChart } from '../../api/chart.ts';
import { chartPlace, summaryModel, TITLE_PARAM, valueHeadings } from '../../charts/index.ts';

export const table = defineChart({
  name: 'table',
  since: '0.5.0',
  summary: 'A table of means and standard deviations over the seeds, with the best value of each column in bold.',
  doc: `\`--format latex\` writes it for \`booktabs\`. After a search, the cells are the best trials, measured with fresh seeds. If the value
depends on further axes, each of their values has its own row. A cell is empty if one of its runs failed or has no value.

Means that are printed alike are all bold. Bold does not say that a difference is significant; \`expect ... significantly\` tests that.`,
  cites: [],
  params: {
    row: { kind: 'axis', doc: 'The axis whose values are compared, such as the method.' },
    value: { kind: 'figure', isAmount: true, spread: true, doc: 'The quantity in the cells.' },
    column: { kind: 'axis', optional: true, doc: 'The axis with a column per value, such as the data set.' },
    best: {
      kind: 'choice',
      default: 'auto',
      choices: {
        auto: 'The lowest loss, error, time or cost, and the highest accuracy or bandwidth. None for other quantities.',
        lowest: 'The lowest mean of each column.',
        highest: 'The highest mean of each column.',
        none: 'No value is printed in bold.',
      },
      doc: 'Which values are printed in bold.',
    },
    digits: {
      kind: 'count',
      min: 1,
      max: 10,
      default: 3,
      doc: 'Significant digits of the means. Up to two are added to show a small deviation.',
    },
    ...TITLE_PARAM,
    valueTitle: { kind: 'text', optional: true, doc: 'The name of the quantity in the caption, instead of `value`.' },
  },
  examples: ['table(row: alg, column: size, value: time)'],
  build: ({ row, column, value, best, digits, valueTitle }, { title, groups }) => {
    const entries = groups.flatMap(({ name, samples }) =>
      samples.map(({ values, spread }) => {
        const place = chartPlace(values.row) ?? '';
        return {
          order: row.values.indexOf(place),
          row: name === '' ? place : `${valueHeadings(row, [place])[0]}, ${name}`,
          column: chartPlace(values.column) ?? '',
          mean: typeof values.value === 'number' ? values.value : null,
          std: spread?.value && spread.value.min < spread.value.max ? spread.value.std : null,
        };
      }),
    );
    const model = summaryModel(
      entries.sort((a, b) => a.order - b.order),
      { title, row, column, value, best, digits },
    );
    return valueTitle ? { ...model, value: { ...model.value, title: valueTitle } } : model;
  },
});
