/** An answer that ranks classifiers by their training loss says if the test accuracy has another winner. */
import assert from 'node:assert/strict';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { headlineOf } from '../../../../runtime/report/notes/headline.ts';
import { runOf } from '../report-of.ts';

/** `sgd` has the lower loss. `accuracies` replace the test accuracies of `sgd` and `adam`, by seed. */
async function answerWith(accuracies: readonly (readonly (number | null)[])[], ...lines: string[]): Promise<string> {
  const { experiment, records } = await runOf(
    'train logisticRegression(blobs(20), batch: 16) with rule for 5 steps',
    'vary rule = [sgd(1), adam(0.001)]',
    `repeat ${accuracies[0].length}`,
    ...lines,
  );
  const planted = records.map((record) =>
    record.type === 'summary'
      ? { ...record, metrics: { ...record.metrics, testAccuracy: accuracies[record.point][record.repeat] } }
      : record,
  );
  return String(headlineOf(createReport(experiment, planted)).answer);
}

describe('the test accuracy beside a training loss', () => {
  for (const chart of ['', 'chart line(x: step, y: loss)', 'chart bar(x: rule, y: loss)']) {
    it(`names its other winner, with ${chart || 'the default chart'}`, async () => {
      assert.match(await answerWith([[0.8], [0.9]], chart), /^`sgd` .*lowest loss.*\. `adam` .*highest testAccuracy/);
    });
  }

  it('is not mentioned if it agrees, ties or has no value', async () => {
    for (const [first, second] of [
      [0.9, 0.8],
      [0.9, 0.9],
      [null, null],
    ]) {
      assert.doesNotMatch(await answerWith([[first], [second]]), /testAccuracy/);
    }
  });

  it('needs a significant lead over several seeds', async () => {
    const ofSgd = [0.8, 0.82, 0.81];
    assert.match(await answerWith([ofSgd, [0.9, 0.91, 0.92]]), /testAccuracy/);
    assert.doesNotMatch(await answerWith([ofSgd, [0.99, 0.7, 0.9]]), /testAccuracy/);
  });
});
