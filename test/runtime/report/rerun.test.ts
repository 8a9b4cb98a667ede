/** The sentence about a rerun, against the rows of both runs. */
import assert from 'node:assert/strict';
import { describeRerun } from '../../../runtime/report/comparison/sentences/rerun.ts';
import { lastReport } from '../../driver/changes/tuning-harness.ts';

const run = (rest: string) => lastReport(`experiment e { train softmaxRegression(iris) with ${rest} }`);

describe('the sentence of a rerun', () => {
  it('gives the earlier and the new loss and test loss of the edited method', async () => {
    const reports = await Promise.all([0.1, 1].map((lr) => run(`m for 20 steps\n vary m = [adam(0.5), sgd(${lr})]`)));
    const valuesOf = (metric: string): string =>
      reports.map(({ rows }) => Number(Number(rows[1][metric]).toPrecision(3))).join(' to ');
    assert.equal(
      describeRerun(reports[0], reports[1]),
      `The last loss falls from ${valuesOf('loss')} for \`sgd\`; the last testLoss falls from ${valuesOf('testLoss')}.`,
    );
  });

  it('is absent without a change, and for another target or question', async () => {
    const first = await run('sgd(1) until loss < 0.8 within 50 steps');
    assert.match(describeRerun(first, await run('sgd(0.5) until loss < 0.8 within 50 steps'))!, /rises from/);
    for (const other of [first, await run('sgd(1) until loss < 0.6 within 50 steps'), await run('sgd(1) for 5 steps')])
      assert.equal(describeRerun(first, other), undefined);
  });
});
