/** The times of workers that are in the middle of a gradient or a message when the run ends. */
import { reportsOfText } from '../../../language/semantics/functions/reports-of-text.ts';

const TIMES = 'computeTime: [1 s, 30 s, 30 s, 60 s]';
const ASYNCHRONOUS = `${TIMES}, barrier: asynchronous`;

describe('the work in progress at the end of a run', () => {
  for (const [training, claim] of [
    [`sgd(0.01) across workers(4, ${ASYNCHRONOUS})`, 'idleShare == 0 and computeTime == 50 s'],
    [`localSgd(0.01, period: 2) across workers(4, ${ASYNCHRONOUS})`, 'idleShare == 0 and computeTime == 50 s'],
    [
      `sgd(0.01) across workers(4, ${ASYNCHRONOUS}, gradient: 1 GB) on switched(4, bandwidth: 1 GB/s) using parameterServer`,
      'idleShare < 1e-9',
    ],
    [`adPsgd(0.01) across workers(4, ${TIMES}) on ring(4, bandwidth: 1 GB/s, latency: 0 s)`, 'idleShare < 1e-6'],
  ]) {
    it(`is not idle time: ${training}`, () =>
      reportsOfText(`experiment e {
        train quadratic([1]) with ${training} for 50 s
        expect ${claim}
        expect computeTime + exposedCommunication == wallClock within 0.001%
      }`));
  }
});
