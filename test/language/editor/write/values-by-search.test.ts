import assert from 'node:assert/strict';
import { foundValuesOf } from '../../../../runtime/api/write-request.ts';
import { reportOf } from '../../../runtime/report/report-of.ts';
import { sample } from '../../../size.ts';
import { writeTo } from './write-to.ts';

const RATES = 'search lr = 0.01 .. 0.64 by *4';
const STUDIES: Readonly<Record<string, readonly string[]>> = {
  'methods that read the setting': [
    'train quadratic([2]) with method for 9 steps',
    'vary method = [sgd(lr), momentum(lr, 0.9)]',
    RATES,
    'expect loss[method: sgd] < 1 where method == momentum',
    'chart table(row: method, value: lr)',
  ],
  'methods and problems': [
    'train quadratic([h]) with method for 9 steps',
    'vary h = 0.1 .. 9 by 4.1',
    'vary (name, method) = [("A", sgd(2 * lr)), ("B", momentum(half, keep))]',
    'let half = lr / 2',
    RATES,
    'search keep = [0.1, 0.9]',
    'expect loss[name: "A"] < 1',
  ],
  'a called axis': ['train quadratic([5]) with method(lr) for 9 steps', 'vary method = [sgd, adagrad]', RATES],
  'a searched kind': [
    'train quadratic([h]) with rule for 9 steps',
    'vary h = [0.1, 6]',
    RATES,
    'search rule = [sgd(lr), momentum(lr, 0.5)]',
  ],
};

describe('the best values of several searches', () => {
  for (const [title, lines] of sample(Object.entries(STUDIES), 2)) {
    it(`reproduce each result, with ${title}`, async () => {
      const report = await reportOf(...lines, 'minimize loss');
      const found = foundValuesOf(report);
      assert.ok(found && new Set(found.searches?.map(({ values }) => values?.lr)).size > 1);
      const text = writeTo(`experiment e {\n${lines.join('\n')}\nminimize loss\n}`, 'e', { found });
      const { rows, expectations } = await reportOf(...text.split('\n').slice(1, -1));
      assert.deepEqual(
        rows.map(({ loss }) => loss),
        report.searches?.map(({ best }) => best[0].values[0]),
        text,
      );
      assert.ok(
        expectations.every(({ passed }) => passed),
        text,
      );
    });
  }
});
