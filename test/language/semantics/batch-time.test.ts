/** The warning for batch sizes whose times are compared, although they do not depend on the batch. */
import { expectIssues } from '../marks.ts';

const sweep = (team: string, end: string, marks = ''): string => `
  experiment e {
    train network([dense(49, 10)], data: digits, batch: b) with sgd(0.1) across workers(4, ${team}) ${end}
    vary b = [4, 32]${marks}
  }`;

const WARNING = `
    ^^^^^^^^^^^^^^^^ warning train/batch-time`;

describe('a varied batch', () => {
  it('has a warning if the compared times do not follow it', async () => {
    await expectIssues(sweep('computeTime: 10 ms', 'until loss <= 1 within 100 steps', WARNING));
    await expectIssues(sweep('accelerator: throughput(1 MFLOP/s, samples: 8)', 'for 1 s', WARNING));
  });

  it('has none if they do, or if only losses are compared', async () => {
    await expectIssues(sweep('computeTime: b * 1 ms', 'until loss <= 1 within 100 steps'));
    await expectIssues(sweep('accelerator: throughput(1 MFLOP/s)', 'for 1 s'));
    await expectIssues(sweep('computeTime: 10 ms', 'for 10 steps'));
  });
});
