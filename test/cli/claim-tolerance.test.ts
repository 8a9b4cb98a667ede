import assert from 'node:assert/strict';
import { inFolder } from './call-cli.ts';

const TEXT = `experiment e {
  train quadratic([1]) with sgd(0.1) across workers(2, computeTime: 1 s) for 12 steps
  expect wallClock == 10 s within 5%
  expect wallClock == 15 s within 1 s
}`;

describe('a claim with a tolerance', () => {
  it('shows the measured value before its deviation, which stored reports keep as `measured`', () =>
    inFolder({ 'a.syncline': TEXT }, async ({ call }) => {
      const { stdout } = await call(['test', 'a.syncline']);
      assert.match(stdout, /measured 12 s \(20 % above 10 s\)/);
      assert.match(stdout, /measured 12 s \(3 s below 15 s\)/);
      const report = JSON.parse((await call(['run', 'a.syncline', '--format', 'json'])).stdout);
      assert.equal(report.expectations[1].measured, 3);
    }));
});
