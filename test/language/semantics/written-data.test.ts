/** Warnings on data that a written loss reads in another way than its author expects. */
import { expectFixed, expectIssues } from '../marks.ts';

const RATING = `problem rating {
        state w = [0]
        loss = mean((w[0] - labels(data, batch: 0)) ^ 2)
      }
      experiment e { train rating with sgd(0.1) for 1 steps }`;

describe('the data of a written loss', () => {
  it('get a warning if the size of a batch is omitted', () =>
    expectFixed(
      `
      problem level {
        state w = [0]
        loss = mean((w[0] - labels(blobs)) ^ 2)
                            ^^^^^^^^^^^^^ warning method/omitted-batch
      }
      experiment e { train level with sgd(0.1) for 1 steps }`,
      `
      problem level {
        state w = [0]
        loss = mean((w[0] - labels(blobs, batch: 0)) ^ 2)
      }
      experiment e { train level with sgd(0.1) for 1 steps }`,
    ));

  it('get a warning at their table if its labels are renumbered', () =>
    expectFixed(
      `
      let data = fromCsv("./stars.csv", judged: 0)
                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning problem/renumbered-labels the labels 1, 3, 5 are read as classes
      ${RATING}`,
      `
      let data = fromCsv("./stars.csv", judged: 0, labels: real)
      ${RATING}`,
    ));

  it('get a warning if their test samples cannot be used', () =>
    expectIssues(`
      let data = fromCsv("./stars.csv", labels: real, test: "./stars.csv")
                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning problem/unused-test
      ${RATING.replace('[0]', 'zeros(6, 1)').replace('w[0]', 'w')}
    `));
});
