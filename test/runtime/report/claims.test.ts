import assert from 'node:assert/strict';
import type { Expr } from '../../../runtime/api/expr.ts';
import type { Column, Experiment } from '../../../runtime/api/plan.ts';
import type { ClaimResult } from '../../../runtime/api/report.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { at, binary, experiment, literal, name, not, numbersAxis } from '../operations/sample-experiment.ts';
import { type OutcomeAt, recordsOf, sizesByAlgs } from './sample-results.ts';

const MiB = 2 ** 20;
const time = name('time');
const timeOf = (alg: string) => at(time, { alg: literal(alg) });
const SPEEDUP: Column = { name: 'speedup', unit: '', expr: binary(timeOf('a'), '/', time) };
const sizeIs = (operator: '>=' | '<=' | '==', mib: number) => binary(name('size'), operator, literal(mib * MiB));
/** `a` takes 1 s per MiB, `b` always 1 s: the speedup of b is the size in MiB. */
const linear: OutcomeAt = ({ size, alg }) => (alg === 'a' ? (size as number) / MiB : 1);

function claim(
  condition: Expr,
  where: Expr | null,
  outcomeAt: OutcomeAt,
  subject: Experiment = sizesByAlgs(),
): ClaimResult {
  const claims = [{ text: 'as written', condition, where }];
  const whole = { ...subject, columns: [SPEEDUP], claims };
  return createReport(whole, recordsOf(whole, outcomeAt)).expectations[0];
}
const verdict = ({ passed, measured, detail }: ClaimResult) => [passed, measured, detail];

describe('claims', () => {
  it('show the value and the point that are closest to failing', () => {
    assert.deepEqual(verdict(claim(binary(time, '<=', literal(4)), null, linear)), [
      true,
      4,
      'at size = 4 MiB, alg = a',
    ]);
    assert.deepEqual(verdict(claim(binary(time, '<', literal(4)), null, linear)), [
      false,
      4,
      'at size = 4 MiB, alg = a',
    ]);
    assert.deepEqual(verdict(claim(binary(time, '>', literal(0.5)), null, linear)), [
      true,
      1,
      'at size = 1 MiB, alg = a',
    ]);
  });

  it('are evaluated once for all values of an axis that they fix', () => {
    const speedup = at(name('speedup'), { alg: literal('b') });
    assert.deepEqual(verdict(claim(binary(speedup, '>=', literal(1)), null, linear)), [true, 1, 'at size = 1 MiB']);
    assert.deepEqual(verdict(claim(binary(speedup, '>=', literal(2)), sizeIs('>=', 2), linear)), [
      true,
      2,
      'at size = 2 MiB',
    ]);
    assert.deepEqual(verdict(claim(binary(speedup, '>=', literal(2)), null, linear)), [false, 1, 'at size = 1 MiB']);
    const both = at(time, { alg: literal('a'), size: literal(MiB) });
    assert.deepEqual(verdict(claim(binary(both, '==', literal(1)), null, linear)), [true, 1, 'in this experiment']);
  });

  it('compare distances relative to the values', () => {
    // 9 of 10 is closer to its limit than 0.5 of 1.
    const condition = binary(time, '<', binary(name('size'), '/', literal(MiB)));
    const outcomeAt: OutcomeAt = ({ size }) => (size === MiB ? 0.5 : (0.9 * (size as number)) / MiB);
    assert.deepEqual(verdict(claim(condition, null, outcomeAt)), [true, 1.8, 'against 2 at size = 2 MiB, alg = a']);
  });

  it('fail if one of their runs has failed, and name it', () => {
    const outcomeAt: OutcomeAt = (axes, repeat) =>
      axes.alg === 'a' && axes.size === MiB ? 'expected luck' : linear(axes, repeat);
    const speedup = at(name('speedup'), { alg: literal('b') });
    const failed = [false, null, 'the run at size = 1 MiB, alg = a failed: expected luck'];
    assert.deepEqual(verdict(claim(binary(speedup, '>=', literal(1)), null, outcomeAt)), failed);
    assert.deepEqual(verdict(claim(binary(time, '<=', literal(9)), null, outcomeAt)), failed);
    assert.deepEqual(claim(binary(timeOf('b'), '<=', literal(9)), null, outcomeAt).passed, true, 'it reads only b');
    assert.deepEqual(
      claim(binary(speedup, '>=', literal(1)), sizeIs('>=', 2), outcomeAt).passed,
      true,
      'outside `where`',
    );
  });

  it('fail if a metric has no value, or if a point is not on the grid', () => {
    const none: OutcomeAt = ({ alg }) => (alg === 'a' ? null : 1);
    assert.deepEqual(verdict(claim(binary(time, '<=', literal(9)), null, none)), [
      false,
      null,
      '`time` has no value at size = 1 MiB, alg = a',
    ]);
    assert.deepEqual(verdict(claim(binary(timeOf('c'), '<=', literal(9)), null, linear)), [
      false,
      null,
      'this value of `alg` is not part of the sweep',
    ]);
  });

  it('fail if no point satisfies `where`', () => {
    const { passed, detail } = claim(binary(time, '<=', literal(9)), sizeIs('>=', 8), linear);
    assert.deepEqual(
      [passed, detail],
      [false, 'no point meets the condition after `where`, so the claim checks nothing'],
    );
  });

  it('are open while points are missing, unless one has failed', () => {
    const half: OutcomeAt = (axes, repeat) => (axes.size === 4 * MiB ? undefined : linear(axes, repeat));
    const fast = binary(time, '<=', literal(9));
    assert.deepEqual(verdict(claim(fast, null, half)), [
      null,
      null,
      'the run at size = 4 MiB, alg = a has not finished',
    ]);
    assert.equal(claim(binary(time, '<=', literal(1)), null, half).passed, false);
    assert.equal(claim(fast, sizeIs('<=', 2), half).passed, true, 'the missing points do not matter');
    const metric = binary(time, '<=', literal(9));
    assert.equal(claim(fast, metric, half).passed, null, '`where` itself is open');
  });

  it('show the operand that determines the result of `and`, `or` and `not`', () => {
    const low = binary(time, '>=', literal(1));
    const high = binary(time, '<=', literal(4));
    assert.deepEqual(verdict(claim(binary(low, 'and', high), null, linear)).slice(0, 2), [true, 1]);
    const tooHigh = binary(time, '>=', literal(100));
    assert.deepEqual(verdict(claim(binary(tooHigh, 'or', high), null, linear)), [true, 4, 'at size = 4 MiB, alg = a']);
    assert.deepEqual(verdict(claim(not(tooHigh), null, linear)), [true, 4, 'at size = 4 MiB, alg = a']);
    assert.deepEqual(verdict(claim(binary(not(high), 'or', tooHigh), sizeIs('==', 4), linear)), [
      false,
      1,
      'at size = 4 MiB, alg = b',
    ]);
  });

  it('show the values of both operands of an `and`, and the value of a comparison with another metric', () => {
    const slow = binary(timeOf('a'), '<=', literal(4));
    const fast = binary(timeOf('b'), '<=', literal(9));
    const expected = [true, 4, 'at size = 4 MiB, the other value 1'];
    assert.deepEqual(verdict(claim(binary(slow, 'and', fast), null, linear)), expected);
    assert.deepEqual(verdict(claim(binary(fast, 'and', slow), null, linear)), expected);
    const inOrder = binary(timeOf('b'), '<=', timeOf('a'));
    assert.deepEqual(verdict(claim(inOrder, null, linear)), [true, 1, 'against 1 at size = 1 MiB']);
  });

  it('do not need values that cannot change the result', () => {
    const outcomeAt: OutcomeAt = (axes) => (axes.alg === 'a' ? 'lost' : 1);
    const lost = binary(timeOf('a'), '<=', literal(9));
    const good = binary(timeOf('b'), '<=', literal(9));
    assert.equal(claim(binary(lost, 'or', good), null, outcomeAt).passed, true);
    assert.equal(claim(binary(lost, 'and', good), null, outcomeAt).passed, false);
    const waiting = binary(timeOf('a'), '<=', literal(9));
    const open: OutcomeAt = (axes) => (axes.alg === 'a' ? undefined : 1);
    assert.equal(claim(binary(waiting, 'and', good), null, open).passed, null);
    assert.equal(claim(binary(waiting, 'and', not(good)), null, open).passed, false);
  });

  it('can be about kinds, and about columns with conditions', () => {
    const isA = binary(name('alg'), '==', literal('a'));
    assert.deepEqual(verdict(claim(binary(time, '<=', literal(1)), not(isA), linear)), [
      true,
      1,
      'at size = 1 MiB, alg = b',
    ]);
    const whole = sizesByAlgs({
      columns: [{ name: 'fast', unit: '', expr: binary(time, '<=', literal(2)) }],
      claims: [{ text: 'fast', condition: at(name('fast'), { alg: literal('a') }), where: null }],
    });
    const [result] = createReport(whole, recordsOf(whole, linear)).expectations;
    assert.deepEqual(verdict(result), [false, 4, 'at size = 4 MiB']);
  });

  it('have the unit of the measured value, and their line', () => {
    const whole = sizesByAlgs({
      claims: [
        {
          text: 'time <= 4 s',
          condition: { op: 'binary', operator: '<=', left: time, right: literal(4), unit: 's' },
          where: null,
        },
      ],
    });
    const place = { startLine: 11, startCharacter: 2, endLine: 11, endCharacter: 20 };
    const [result] = createReport(whole, recordsOf(whole, linear), [place]).expectations;
    assert.deepEqual([result.unit, result.line, result.text], ['s', 12, 'time <= 4 s']);
  });

  it('are evaluated for each row of a tuple with equal values on the first axis', () => {
    const rows = [
      [4, 1],
      [8, 1],
      [8, 2],
    ].map((row) => row.map(literal));
    const axes = [
      {
        axes: [
          { name: 'n', unit: '' },
          { name: 'k', unit: '' },
        ],
        values: { form: 'list' as const, rows },
      },
    ];
    const result = claim(
      binary(at(time, { n: literal(8) }), '<=', literal(9)),
      null,
      ({ n, k }) => (n as number) - (k as number),
      experiment({ axes }),
    );
    assert.deepEqual(verdict(result), [true, 7, 'at k = 1']);
  });

  it('can hold for infinite values, which are not shown', () => {
    const result = claim(binary(at(name('speedup'), { alg: literal('b') }), '>=', literal(2)), null, ({ alg }) =>
      alg === 'a' ? 1 : 0,
    );
    assert.deepEqual([result.passed, result.measured], [true, null]);
    const single = experiment({ axes: [numbersAxis('n', [1])] });
    assert.equal(claim(binary(time, '>=', literal(2)), null, () => 3, single).measured, 3);
  });
});
