/** Fixed random values of a problem are the same for all workers if they are shared. */
import assert from 'node:assert/strict';
import { inFolder } from '../../../cli/call-cli.ts';

const FILE = `problem drawn(isShared: boolean) {
  state x = zeros(3)
  let terms = [uniform(3, fixed: true, shared: isShared) for k in 0 .. 1]
  let centre = terms[0] - terms[1] + permutation(3, fixed: true, shared: isShared) + random(fixed: true, shared: isShared)
  loss = sum((x - centre) ^ 2)
}
experiment e {
  train drawn(isShared) with localSgd(0.1) across workers(n) for 3 steps
  vary isShared = [true, false]
  vary n = [1, 4]
  expect consensusError < 1e-20 and abs(loss - loss[n: 1]) < 1e-12 where isShared
  expect consensusError > 0.01 where n == 4 and not isShared
}`;

describe('shared fixed values in a problem', () => {
  it('make the workers equal', () =>
    inFolder({ 'a.syncline': FILE }, async ({ call }) => {
      const { code, stdout, stderr } = await call(['test', 'a.syncline']);
      assert.equal(code, 0, stdout + stderr);
    }));
});
