/** Methods that are legal, but cannot do what their author meant, and similar ones that are right. */
import assert from 'node:assert/strict';
import { firstPossibleStep } from '../../../language/semantics/steps/first-step.ts';
import { createTermTable, type Term, valueInStep } from '../../../language/semantics/steps/terms.ts';
import { seeded } from '../../authoring/corpus.ts';
import { SEED } from '../../seeded.ts';
import { cases } from '../../size.ts';
import { expectFixed, expectIssues } from '../marks.ts';
import { expectWarning, itWarns } from './expect-warning.ts';

const train = (rest: string, name = 'e'): string => `\nexperiment ${name} { train quadratic([1, 4]) with ${rest} }`;

const HELPERS = `let off = 0
let late = 100
fn due(t: count, k: count) = t + 1 mod k == 0
fn isLate(t: count) { if t < 100 { return false } return t mod 2 == 0 }
fn clamped(t: real) = if t < 0 then 0 else t
fn change(a: vector, b: vector) = a - b
`;
const inOptimizer = (lines: string): string =>
  `${HELPERS}optimizer o(_k: count = 8, _on: boolean = false) {\nx = average(x) - 0.1 * gradientAt(x)\n${lines}\n}${train('o across workers(4) for 40 steps')}`;

describe('conditions on `step`', () => {
  it('get their parentheses', () =>
    expectFixed(
      `
      optimizer o(period: count) {
        if step + 1 mod period == 0 { x = x - gradient }
           ^^^^^^^^^^^^^^^^^^^^^^^^ warning method/never-true is false in every step
      }`,
      `
      optimizer o(period: count) {
        if (step + 1) mod period == 0 { x = x - gradient }
      }`,
    ));

  itWarns(
    [
      ['step mod _k == _k', 'method/remainder'],
      ['step mod _k >= _k', 'between 0 and'],
      ['step mod 8 > 7', 'never-true'],
      ['2 * step mod 4 == 1', 'never-true'],
      ['step > _k and step + 1 mod 8 == 0', 'at step + 1 mod 8 == 0:'],
      ['step + 1 mod 8 != 0', 'is true in every step'],
      ['step > 20 and step < 10', 'both sides'],
      ['step mod 2 == 0 and step mod 4 == 1', 'both sides'],
      ['due(step, _k)', 'at due(step, _k): `t + 1 mod k == 0` in `due`'],
      ['step == 40', 'counts from 0 to 39'],
      ['step >= late', 'before step 100'],
      ['(step + 1) mod 64 == 0', 'before step 63'],
      ['contains([50, 60], step)', 'before step 50'],
      ['step == 39', ''],
      ['step == 0 or step == 100', ''],
      ['(step + 1) mod (2 * _k) == 0', ''],
      ['step >= 100 * _k', ''],
      ['step < off', ''],
      ['_on and step == 100', ''],
      ['clamped(step) > 3', ''],
      ['step < 100', ''],
    ],
    (condition) => inOptimizer(`if ${condition} { x = average(x) }`),
  );

  itWarns(
    [
      ['let phase = step + 1 mod 8\nif phase == 0 { x = x / 2 }', 'at phase == 0:'],
      ['let isDue = step + 1 mod 8 == 0\nif isDue { x = x / 2 }', 'at step + 1 mod 8 == 0:'],
      ['x = if step < 0 then x / 2 else x', 'at step < 0:'],
      ['if isLate(step) { x = x / 2 }', 'before step 100'],
      ['if step mod 2 == 0 { x = x / 2 } else if step mod 4 == 0 { x = x / 3 }', 'every step that reaches it'],
      ['if step > 50 { if step > 60 { x = x / 2 } }', 'at step > 50:'],
      ['let t = step\nfor i in 0 ..< 3 { if t < 0 { x = x / 2 }\nt = t - 1 }', ''],
      ['let t = step\nif _on { t = t - 5 }\nif t < 0 { x = x / 2 }', ''],
      ['if step == 50 { x = x / 2 } // allow method/never-true', ''],
    ],
    inOptimizer,
  );

  const LATE = 'optimizer o { x = x - 0.1 * gradient\nif step == 50 { x = x / 2 } }';
  itWarns(
    [
      [train('o for 40 steps') + train('o for 30 steps', 'f'), 'at step == 50:'],
      [train('o for 40 steps') + train('o for 60 steps', 'f'), ''],
      [train('o for k steps\nvary k = [20, 40]'), 'never-true'],
      [train('o for k steps\nvary k = [40, 60]'), ''],
      [train('m for 40 steps\nvary m = [sgd(0.1), o]'), 'never-true'],
      [train('o until loss < 1e-9 within 40 steps'), 'at most 40 steps'],
      [train('o until loss < 1e-3'), ''],
      [train('o across workers(4) for 40 rounds'), 'never-true'],
      [train('localSgd(o, period: 8) across workers(4) for 40 rounds'), ''],
      [train('o across workers(4, computeTime: 1 ms) for 1 s'), ''],
      ['\nexperiment e { train softmaxRegression(digits, batch: 200) with o for 2 epochs }', '(2 epochs)'],
      [
        `\noptimizer thrice(inner: optimizer) { for i in 0 ..< 3 { x = inner(x, gradientAt(x, fresh: true)) } }${train('thrice(o) for 40 steps')}`,
        '',
      ],
    ],
    (experiments) => LATE + experiments,
  );

  it('are marked at the use of an imported body', () =>
    expectWarning(`import "./library.syncline"${train('o for 40 steps')}`, 'never-true at o: `step == 50`', LATE));

  it('are false in all steps before the first possible one', () => {
    const random = seeded(SEED);
    const terms = createTermTable();
    const parameter = terms.unknown({ parameter: 'k', isNonNegative: true });
    const leaves = [terms.step, terms.step, terms.step, parameter, ...[-3, 0, 0.5, 1, 2, 7, 30].map(terms.number)];
    const divisors = [parameter, ...[-4, 2, 2.5, 6].map(terms.number)];
    const number = (depth: number): Term => {
      const op = depth === 0 ? '' : random.pick(['', '+', '-', '*', 'min', 'abs', 'floor', '/', 'div', 'mod', 'mod']);
      if (op === '') return random.pick(leaves);
      if (op === 'abs' || op === 'floor') return terms.apply(op, number(depth - 1));
      return terms.apply(
        op,
        number(depth - 1),
        ['/', 'div', 'mod'].includes(op) ? random.pick(divisors) : number(depth - 1),
      );
    };
    const comparison = (): Term => terms.apply(random.pick(['==', '!=', '<', '>=']), number(3), number(1));
    for (let trial = 0; trial < cases(4000); trial++) {
      const condition = terms.apply(random.pick(['and', 'or']), comparison(), terms.apply('not', comparison()));
      const given = new Map([['k', random.pick([2, 3, 10])]]);
      const end = Math.min(100, firstPossibleStep(condition, 2000));
      for (let step = 0; step < end; step++) assert.equal(valueInStep(condition, step, given), 0, `trial ${trial}`);
    }
  });
});

describe('differences', () => {
  it('are marked after an early assignment', () =>
    expectIssues(`
      optimizer o {
        state last = 0
        last = gradient
        x = x - 0.1 * (x + gradient - last)
                           ^^^^^^^^^^^^^^^ warning method/zero-difference before the line \`last = gradient\`
      }`));

  itWarns(
    [
      ['last = x\nx = x + gradientAt(x) - gradientAt(last)', 'zero-difference'],
      ['last = x\nx = x + change(x, last)', 'at change(x, last):'],
      ['last = x\nif _on { x = x + 2 * (last - x) }', 'at last - x:'],
      ['let other = x\nx = last + (x - other)', 'keep it in a `state`'],
      ['last = x\nx = x + gradientAt(x) - gradientAt(last, fresh: true)', ''],
      ['if _on { last = x }\nx = x + (x - last)', ''],
      ['last = x\nfor i in 0 ..< 3 { x = x / 2 + (x - last) }', ''],
      ['last = normal(dimension)\nx = x + normal(dimension) - last', ''],
      ['last = x\nx[0] = 1\nx = x + (x - last)', ''],
      ['let whole = norm(last)\nfor each layer { x = x * (whole - norm(last)) }', ''],
      ['x = x + (last - last)', ''],
    ],
    (lines) => inOptimizer(`state last = x\n${lines}`),
  );

  itWarns(
    [
      ['x = x - gradient + 0.9 * (x - last)\nlast = x', 'each step ends with `last` equal to `x`'],
      ['let v = x - last\nlast = x\nx = x - gradient + 0.9 * v', ''],
    ],
    (lines) => `optimizer o { state last = x\n${lines} }`,
  );
});

describe('states that are never assigned', () => {
  itWarns(
    [
      ...['0.5', '-1', '_k', '1 / late', '0 * x'].map((start) => [start, 'add the line `s = next`'] as const),
      ...['x', 'normal(dimension)', 'gradientAt(x)'].map((start) => [start, ''] as const),
    ],
    (start) => inOptimizer(`state s = ${start}\nlet next = max(s, x)\nx = x - next`),
  );
});

describe('learning rates', () => {
  it('can be stopped at 0', () =>
    expectFixed(
      `
      schedule down { result = 1 - step / 10 }
                               ^^^^^^^^^^^^^ warning train/negative-rate in step 11 of 40 steps
      experiment e { train quadratic(1) with sgd(0.1, schedule: down) for 40 steps }`,
      `
      schedule down { result = max(0, 1 - step / 10) }
      experiment e { train quadratic(1) with sgd(0.1, schedule: down) for 40 steps }`,
    ));

  const DOWN = `schedule down(total: count = 10) { result = 1 - step / total }
schedule halved(inner: schedule) { result = inner(step) / 2 }
schedule clamped(inner: schedule) { result = max(0, inner(step)) }
schedule guarded { result = if step > 40 then 0 else 1 - step / 40 }
optimizer scheduled(s: schedule) { x = x - 0.1 * s(step) * gradient }
optimizer inline(total: count) { let rate = 0.1 * (1 - step / total)\nx = x - rate * gradient }
optimizer local(s: schedule) { x = x - 0.1 * s(step) * gradientAt(x)\nif step mod 50 == 49 { x = average(x) } }
optimizer counting { state t: real = 0\nt = t + 1\nif t < 10 { x = x - (1 - step / 10) * gradient } }
optimizer stopping { if step < 10 { x = x - 0.1 * (1 - step / 10) * gradient } }
optimizer noisy(s: schedule) { x = x - 0.1 * gradient + s(step) * normal(dimension) }
optimizer pulled(s: schedule) { x = x - 0.1 * gradient\nx = x - s(step) * normal(dimension) }`;
  itWarns(
    [
      ['sgd(0.1, schedule: down) for 11 steps', ''],
      ['sgd(0.1, schedule: down) for 12 steps', 'step 11 of 12'],
      ['sgd(0.1, schedule: down(77777)) for 100000 steps', 'step 77778 of'],
      ['adam(0.1, schedule: warmup(5, down)) for 40 steps', 'step 16 of'],
      ['adam(0.1, schedule: warmup(30, down)) for 40 steps', ''],
      ['sgd(0.1, schedule: halved(down)) for 40 steps', 'factor -0.05'],
      ['sgd(0.1, schedule: clamped(down)) for 40 steps', ''],
      ['sgd(0.1, schedule: guarded) for 40 steps', ''],
      ['sgd(0.1, schedule: down(k)) for 40 steps\nvary k = [10, 20]', 'negative-rate'],
      ['sgd(0.1, schedule: down(k)) for 40 steps\nvary k = [10, 40]', ''],
      ['sgd(0.1, schedule: down) until loss < 1e-9 within 40 steps', 'at most 40 steps'],
      ['sgd(0.1, schedule: down) until loss < 1', ''],
      ['sgd(0.1, schedule: down) across workers(4) for 40 rounds', 'negative-rate'],
      ['diloco(sgd(0.1, schedule: down), sgd(1), period: 5) across workers(4) for 40 steps', 'negative-rate'],
      ['diloco(sgd(0.1), sgd(1, schedule: down), period: 5) across workers(4) for 40 steps', ''],
      ['scheduled(down) for 40 steps', 'at 1 - step / total:'],
      ['inline(10) for 40 steps', 'at rate * gradient:'],
      ['inline(40) for 40 steps', ''],
      ['local(down) across workers(4) for 20 rounds', 'negative in step 11:'],
      ['counting for 40 steps', ''],
      ['stopping for 40 steps', ''],
      ['noisy(down) for 40 steps', ''],
      ['pulled(down) for 40 steps', ''],
    ],
    (rest) => DOWN + train(rest),
  );

  it('are marked at the use of an imported schedule', () =>
    expectWarning(`import "./library.syncline"${train('scheduled(down) for 40 steps')}`, 'at scheduled(down):', DOWN));
});

describe('schedules after a warm-up', () => {
  itWarns(
    [
      ['warmup(4, oneCycle)', "the warm-up of 4 leaves 1 of the run's 5 steps"],
      ['warmup(1, warmup(2, cosine(warmup: 2)))', "the warm-up of 3 leaves 2 of the run's 5 steps"],
      ['warmup(3, cosine(steps: 5))', '2 steps (the warm-up takes the other 3 of 5)'],
    ],
    (schedule) => train(`sgd(0.1, schedule: ${schedule}) for 5 steps`),
  );
});

describe('compression without error feedback', () => {
  itWarns(
    [
      ['signs, aggregator: majority', ''],
      ['signs, aggregator: vote', ''],
      ['signs', 'needs error feedback'],
      ['topK(share: 50%), aggregator: majority', 'needs error feedback'],
    ],
    (rest) =>
      `aggregator vote { result = sign(sum(sign(all), over: workers)) }${train(`signSgd(0.01) across workers(5, compressor: ${rest}) for 5 steps`)}`,
  );
});
