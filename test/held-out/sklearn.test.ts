/** Predictions for new rows equal scikit-learn's predictions, which `sklearn_predictions.py` has stored. */
import { readFileSync } from 'node:fs';
import { assertClose, planned, tableOf } from './project.ts';

const N_NEW = 5;
const CASES: readonly { readonly path: string; readonly label: string; readonly values: readonly number[] }[] =
  JSON.parse(readFileSync('test/held-out/sklearn-predictions.json', 'utf8'));

function problemOf(label: string, nOutputs: number): string {
  if (nOutputs === 1)
    return `leastSquares(fromCsv("./t.csv", label: "${label}", judged: 0, labels: standardized), intercept: true)`;
  return `${nOutputs === 2 ? 'logistic' : 'softmax'}Regression(fromCsv("./t.csv", judged: 0), regularization: 0.1)`;
}

describe('predictions beside scikit-learn', () => {
  for (const { path, label, values } of CASES) {
    it(`agree for ${label} of ${path}, also with reversed columns and semicolons`, async () => {
      const lines = readFileSync(path, 'utf8').trim().split('\n');
      const training = `${problemOf(label, values.length / N_NEW)} with momentum(0.3, 0.85) for 400 steps`;
      const experiment = await planned(training, { 't.csv': lines.slice(0, -N_NEW).join('\n') });
      const rows = [lines[0], ...lines.slice(-N_NEW)];
      const column = lines[0].split(',').indexOf(label);
      const unlabelled = rows.map((line) =>
        line.split(',').toSpliced(column, 1).reverse().join(';').replaceAll('.', ','),
      );
      for (const given of [rows, unlabelled]) {
        const table = tableOf(experiment, 'predictions', given.join('\n'));
        const probabilities = Object.entries(table).flatMap(([name, cells]) =>
          name.startsWith('probability') ? cells : [],
        );
        assertClose(probabilities.length > 0 ? probabilities : table.prediction, values);
      }
    });
  }
});
