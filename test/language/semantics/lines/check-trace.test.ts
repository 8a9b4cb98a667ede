import assert from 'node:assert/strict';
import { createRecorder } from '../../../../runtime/training/loop/recorder.ts';
import { inFolder } from '../../../cli/call-cli.ts';
import { expectIssues } from '../../marks.ts';

const FILE = (steps: string, every: number, more = ''): string => `experiment long {
  train quadratic(dimension: 2, condition: 2) with sgd(lr: 0.1) for ${steps} steps
  measure trace(every: ${every})${more}
}
`;

const MESSAGE = `long.syncline:3:3: error[measure/too-long]: a trace keeps at most 2,000,000 steps of a run, found 10,000,000
  hint: keep fewer: \`trace(every: 5)\`
`;

describe('the interval of a target', () => {
  it('is marked if it is longer than every run', () =>
    expectIssues(`
      experiment late {
        train quadratic([1]) with sgd(0.1) until loss <= 0.1 every 500 steps within 200 steps
                                                                   ^^^ warning train/run-length the run has at most 200 steps
      }
      experiment swept {
        train quadratic([1]) with sgd(0.1) until loss <= 0.1 every n steps within 200 steps
        vary n = [200, 500]
      }
    `));
});

describe('a trace', () => {
  const cases = [
    [FILE('10_000_000', 1), MESSAGE],
    [FILE('10_000_000', 5), ''],
    [FILE('n', 1, '\n  vary n = [100, 10_000_000]'), MESSAGE],
  ] as const;
  for (const [text, expected] of cases)
    it(`is refused if it has too many steps: ${text.split('\n')[1].trim()}`, () =>
      inFolder({ 'long.syncline': text }, async ({ call }) => {
        assert.equal((await call(['check', 'long.syncline'])).stdout, expected);
      }));

  it('is refused at its line, with the interval that fits', () =>
    expectIssues(`
      experiment long {
        train quadratic(dimension: 2, condition: 2) with sgd(lr: 0.1) for 10_000_000 steps
        measure trace(every: 1)
        ^^^^^^^^^^^^^^^^^^^^^^^ measure/too-long \`trace(every: 5)\`
      }
    `));

  it('fails a run that ends at a condition and has kept too many', () => {
    const recorder = createRecorder([], 2);
    const values = new Float64Array();
    for (let step = 0; step <= 4_000_000; step += 2) recorder.add(step, values);
    assert.throws(() => recorder.add(4_000_002, values), /a trace keeps at most 2,000,000 steps .*, found 2,000,001/);
  });
});
