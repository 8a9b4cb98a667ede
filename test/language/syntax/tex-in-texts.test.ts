import { expectIssues } from '../marks.ts';

describe('a TeX command outside of a formula', () => {
  it('has a warning', () =>
    expectIssues(String.raw`
      experiment e "See \ref{a}" { train quadratic([1]) with sgd(0.1) for 1 steps }
                        ^^^^ warning text/tex-command
    `));
});
