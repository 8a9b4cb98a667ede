/** A fold whose result depends on the name of its metric is marked. */
import { expectFixed, expectIssues } from '../../marks.ts';

const fileWith = (measure: string, lines: string): string => `
problem bowl { state x = zeros(1)  loss = sum((x - 1) ^ 2)  measure ${measure} }
experiment e {
  train bowl with sgd(lr) for 20 steps
  vary lr = [0.001, 0.1]
  ${lines}
}`;

describe('the direction of a fold', () => {
  it('is stated by a quick fix if only the name gives it', () =>
    expectFixed(
      fileWith(
        'valError = norm(x)',
        `let best = min(valError, over: lr)
                 ^^^^^^^^ warning metric/direction-by-name lower is better`,
      ),
      fileWith('valError = norm(x)', 'let best = min(lowerIsBetter(valError), over: lr)'),
    ));

  it('is not marked if it is stated, if the name suggests none, or for the worst value', async () => {
    await expectIssues(fileWith('valError = lowerIsBetter(norm(x))', 'let best = min(valError, over: lr)'));
    await expectIssues(fileWith('size = norm(x)', 'let best = min(size, over: lr)'));
    await expectIssues(fileWith('valError = norm(x)', 'let worst = max(valError, over: lr)'));
    await expectIssues(fileWith('valError = norm(x)', 'let best = min(valError, over: step)'));
  });
});
