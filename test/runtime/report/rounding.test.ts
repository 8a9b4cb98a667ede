/** Claims ignore rounding errors, and show enough digits for every other difference. */
import assert from 'node:assert/strict';
import { equalWithinRounding } from '../../../runtime/base/numbers/rounding.ts';
import { readReport } from '../../../runtime/base/records/report-schema.ts';
import { measuredText } from '../../../runtime/base/units/measured-text.ts';
import { reportOf } from './report-of.ts';

/** Its exact efficiency is 1. */
const OPTIMAL = 'allreduce 1 MB on ring(9, bandwidth: 1 GB/s) using bidirectionalRing';

const FUNCTIONS = [
  'fn atMost(a: real, b: real) = a <= b',
  // Its loop is too long to be written out.
  'fn nAbove(a: real) {\n let n = 0\n for i in 1 .. 200 {\n if not (a <= i) { n = n + 1 }\n }\n return n\n}',
];

const VERDICTS: Readonly<Record<string, boolean>> = {
  'efficiency <= 1': true,
  'time >= timeLowerBound': true,
  'efficiency == 1': true,
  '[efficiency] == [1]': true,
  'efficiency > 1': true,
  'efficiency != 1': true,
  'efficiency < 1': false,
  'efficiency <= 1 - 1e-11': false,
  'efficiency - 1 > 0': true,
  'efficiency == 1 within 0%': false,
  'median(efficiency) <= 1': true,
  'mean(if efficiency <= 1 then 1 else 0) == 1': true,
  'atMost(efficiency, 1)': true,
  'nAbove(efficiency) == 0': true,
  'length([i for i in 1 .. 500 if efficiency <= i]) == 500': true,
  'time > 0 s where efficiency <= 1': true,
  '0.1 + 0.2 <= 0.3': true,
  isPossible: true,
};

describe('rounding errors', () => {
  it('do not decide `<=`, `>=` or `==`, and are named where they decide a strict claim', async () => {
    const claims = Object.keys(VERDICTS);
    const lines = claims.map((claim) => `expect ${claim}`);
    const { rows, expectations } = await reportOf(
      ...FUNCTIONS,
      OPTIMAL,
      'repeat 2',
      'let isPossible = efficiency <= 1',
      ...lines,
    );
    assert.ok(Number(rows[0].efficiency) > 1);
    assert.match(expectations[claims.indexOf('efficiency > 1')].detail, /rounding/);
    assert.equal(rows[0].isPossible, true);
    assert.deepEqual(Object.fromEntries(expectations.map(({ passed }, i) => [claims[i], passed])), VERDICTS);
  });

  it('name no best cell of a heatmap', async () => {
    const { answer } = await reportOf(
      'allreduce size on ring(n, bandwidth: 1 GB/s) using ring',
      'vary n = 3 .. 5',
      'vary size = [1 MB, 3 MB]',
      'chart heatmap(x: n, y: size, value: busBandwidth)',
    );
    assert.equal(answer?.text, 'All 6 points are equal in their busBandwidth: 1 GB/s.');
  });

  it('still decide the comparisons of a simulation', async () => {
    const { rows } = await reportOf(
      ...FUNCTIONS,
      'optimizer gated() {\n x = if atMost(0.1 * (step + 3), 0.3) then x else 0 * x\n}',
      'train quadratic(1) with gated for 1 steps',
      'expect atMost(loss, 0)',
    );
    assert.equal(rows[0].loss, 0);
  });

  it('do not include a difference between counts, or from 0', () => {
    assert.equal(equalWithinRounding(1e13, 1e13 + 1), false);
    assert.equal(equalWithinRounding(1e-300, 0), false);
    assert.equal(equalWithinRounding(1e17, 1e17 + 16), true);
  });
});

describe('a measured value', () => {
  it('has the digits that tell it from its limit, also in a stored report', async () => {
    // 1.75 s + 14 * 5 us
    const report = await reportOf(
      'allreduce 1 GB on ring(8, bandwidth: 1 GB/s, latency: 5 us) using ring',
      'expect time <= 1.75 s',
      'expect time <= 1.75006 s',
      'expect time <= 2 s',
      'expect time == 1.75 s within 1 us',
      'expect time * 1 GB/s <= 1.75 GB',
    );
    assert.deepEqual(
      readReport(report)?.expectations.map((claim) => measuredText(claim)),
      ['1.75007 s', '1.75007 s', '1.75 s', '1.75007 s (70 µs above 1.75 s)', '1.75007 GB'],
    );
  });
});
