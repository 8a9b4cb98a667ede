/** The vectors of a list keep their arrival times and their compression when it is joined, reversed or unpacked. */
import assert from 'node:assert/strict';
import { inFolder } from '../../../cli/call-cli.ts';

const FILE = `optimizer late(form: count) {
  schedule dataflow
  let g = gradientAt(x)
  let own = [g]
  let sent = [average(reversed([topK(50%)(g)])[0])]
  let both = [g, sent[0]]
  let (first, second) = both
  state last = 0
  if form == 1 { x = x - 0.1 * both[0] }
  if form == 2 { x = x - 0.1 * first }
  if form == 3 { x = x - 0.1 * (own + sent)[0] }
  if form == 4 { x = x - 0.1 * reversed(both)[1] }
  if form == 5 { x = x - 0.1 * reversed(both)[0] }
  x = x - 0.1 * last
  last = second
}
experiment e {
  train quadratic with late(form) across workers(2, computeTime: 10 ms)
    on switched(2, bandwidth: 1 GB/s, latency: 2 ms) using ring for 10 steps
  vary form = 1 .. 5
  expect wallClock == wallClock[form: 1] where form < 5
  expect wallClock[form: 5] > 1.2 * wallClock[form: 1]
}`;

describe('an item of a rearranged list', () => {
  it('waits only for its own message, and stays compressed', () =>
    inFolder({ 'a.syncline': FILE }, async ({ call }) => {
      const { code, stdout, stderr } = await call(['test', 'a.syncline']);
      assert.equal(code, 0, stdout + stderr);
      assert.doesNotMatch(stderr, /no-savings/);
    }));
});
