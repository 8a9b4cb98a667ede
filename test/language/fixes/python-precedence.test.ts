/** Random expressions, printed with Python's precedence and no needless brackets, keep their values after Fix All. */
import assert from 'node:assert/strict';
import { rowsOf } from '../../../runtime/base/expr/axis-values.ts';
import { pick, seededStream } from '../../seeded.ts';
import { cases } from '../../size.ts';
import { experimentOf } from '../experiment-of.ts';
import { afterFixAll } from './fix-all.ts';

/** From the loosest to the tightest, as in Python's reference. */
const LEVELS = ['if', 'or', 'and', 'not', 'comparison', 'sum', 'product', 'sign', 'power', 'atom'] as const;
type Level = (typeof LEVELS)[number];

interface Expression<T> {
  readonly level: Level;
  readonly text: string;
  readonly value: T;
}

const random = seededStream('Python expressions');
/** The plan has the value of `f` in its axis. */
const SWEEP = 'experiment e {\n allreduce (1 + abs(k)) * 1 MB on h100(1) using ring\n vary k = [f()]\n}';
const VARIABLES = { a: 2, b: 3, c: 7 };

const expression = <T>(level: Level, text: string, value: T): Expression<T> => ({ level, text, value });

const at = (least: Level, { level, text }: Expression<unknown>): string =>
  LEVELS.indexOf(level) < LEVELS.indexOf(least) ? `(${text})` : text;

function integer(depth: number): Expression<number> {
  if (depth <= 0) return expression('atom', ...pick(random, Object.entries(VARIABLES)));
  const x = integer(depth - 1);
  const y = integer(depth - 2);
  const test = condition(depth - 1);
  const choice = expression('if', `${at('or', x)} if ${at('or', test)} else ${y.text}`, test.value ? x.value : y.value);
  return pick(random, [
    choice,
    choice,
    expression('if', `${at('or', y)} if ${at('or', test)} else ${x.text}`, test.value ? y.value : x.value),
    expression('sum', `${at('sum', y)} - ${at('product', x)}`, y.value - x.value),
    expression('product', `${at('product', x)} * ${at('sign', y)}`, x.value * y.value),
    expression('product', `${at('product', x)}%b`, x.value - 3 * Math.floor(x.value / 3)),
    expression('sign', `-${at('power', x)}`, -x.value),
    expression('power', `${at('atom', x)}**a`, x.value ** 2),
    expression('atom', `max(${y.text}, ${x.text})`, Math.max(x.value, y.value)),
  ]);
}

function condition(depth: number): Expression<boolean> {
  const x = integer(depth - 1);
  const y = integer(depth - 1);
  const p = pick(random, [
    expression('comparison', `${at('sum', x)} < ${at('sum', y)}`, x.value < y.value),
    expression('comparison', `${at('sum', x)} in [a, ${y.text}]`, [2, y.value].includes(x.value)),
    expression('comparison', `${at('sum', x)} not in range(${y.text})`, x.value < 0 || x.value >= y.value),
  ]);
  if (depth <= 0) return p;
  const q = condition(depth - 1);
  return pick(random, [
    p,
    expression('not', `not ${at('not', q)}`, !q.value),
    expression('and', `${p.text} and ${at('not', q)}`, p.value && q.value),
    expression('or', `${q.text} or ${p.text}`, q.value || p.value),
  ]);
}

describe('an expression of Python', () => {
  it('keeps its value after Fix All', async () => {
    const constants = Object.entries(VARIABLES).map(([name, value]) => `let ${name} = ${value}\n`);
    for (let i = 0; i < cases(40); i++) {
      const { text, value } = integer(3);
      const fixed = await afterFixAll(`${constants.join('')}fn f() {\n  let v = ${text}\n  return v\n}\n`);
      const { axes } = await experimentOf(`${fixed}${SWEEP}`);
      const [[found]] = rowsOf(axes[0]);
      // Unlike `assert.equal`, this takes -0 for 0.
      assert.ok(found === value, `expected ${value}, found ${found}: ${text}\n${fixed}`);
    }
  });
});
