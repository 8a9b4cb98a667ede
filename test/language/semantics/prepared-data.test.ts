import { expectIssues } from '../marks.ts';

describe('prepared data', () => {
  it('have only classes and blocks of pixels that fit their samples', () =>
    expectIssues(`
      experiment a {
        train softmaxRegression(prepared(digits, classes: [1, 12])) with sgd(0.1) for 9 steps
                                                 ^^^^^^^^^^^^^^^^ dataset/choice expected different classes from 0 to 9, found 12
      }
      experiment b {
        train softmaxRegression(prepared(digits, shrink: 2)) with sgd(0.1) for 9 steps
                                                 ^^^^^^^^^ dataset/choice
      }`));
});
