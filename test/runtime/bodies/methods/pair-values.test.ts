/** Values for each pair of workers: which are deferred, and that deferring and packing them changes no result. */
import assert from 'node:assert/strict';
import type { KindExpr } from '../../../../runtime/api/expr.ts';
import type { Train } from '../../../../runtime/api/plan.ts';
import { checkBody } from '../../../../runtime/bodies/methods/checks/check-body.ts';
import { findPairValues } from '../../../../runtime/bodies/methods/pair-values.ts';
import { analyze } from '../../../language/marks.ts';
import { sample } from '../../../size.ts';
import { assertSameWeights, trainEach } from './run-file.ts';

const N = 5;
const START = 'x = x + 0.3 * normal()\nlet all = gather(x)';
/** The same in the loops of one worker, which have no pair values. */
const eachOther = (term: string): string => `[${term.replaceAll('y', 'ofWorker(all, j)')} for j in 0 ..< workers]`;

/** Statements, the same with loops, and the variables that are not stored for all pairs. */
const CASES: Readonly<Record<string, readonly [string, string, readonly string[]]>> = {
  'a kernel, across another message': [
    'let d = x - all\nlet g = gather(x ^ 2)\nlet k = exp(-dot(d, d) / 9)\nx = x + mean(k * (g + d), over: workers)',
    `x = x + mean(${eachOther('exp(-dot(x - y, x - y) / 9) * (y ^ 2 + (x - y))')})`,
    ['d', 'k'],
  ],
  'a value with two readers': [
    'let d = x - all\nlet r = norm(d)\nlet h = max(r, over: workers)\nx = sum(d / (h + r), over: workers)',
    `let h = max(vector(${eachOther('norm(x - y)')}))\nx = sum(${eachOther('(x - y) / (h + norm(x - y))')})`,
    ['d', 'r'],
  ],
  'a value whose operand changes before it is read': [
    'let d = x - all\nx = 2 * x\nx = x + mean(abs(d), over: workers)',
    `x = 2 * x + mean(${eachOther('abs(x - y)')})`,
    [],
  ],
  'one member': [
    'let d = x - all\nx = x + ofWorker(d, 1) * ofWorker(d, 2)',
    'x = x + (x - ofWorker(all, 1)) * (x - ofWorker(all, 2))',
    ['d'],
  ],
  'conditions on numbers': [
    'let near = norm(x - all) < 1\nx = mean((if near then 1 else 0.5) * all, over: workers)',
    `x = mean(${eachOther('(if norm(x - y) < 1 then 1 else 0.5) * y')})`,
    ['near'],
  ],
  'a value that is read in a loop': [
    'let d = x - all\nfor j in 0 .. 1 { x = x + ofWorker(d, j) }',
    'x = x + (x - ofWorker(all, 0)) + (x - ofWorker(all, 1))',
    [],
  ],
  'a value that changes in each layer': [
    'let d = reshape(x - all, 2)\nfor each layer { d = 2 * d }\nx = x + sum(mean(d, over: workers))',
    `x = x + sum(mean(${eachOther('2 * reshape(x - y, 2)')}))`,
    [],
  ],
  'the branch of some workers': [
    'if worker mod 2 == 1 {\nlet d = x - all\nx = sum(d, over: workers) }',
    `if worker mod 2 == 1 { x = sum(${eachOther('x - y')}) }`,
    ['d'],
  ],
};

describe('values for each pair of workers', () => {
  for (const [name, [pairs, loops, deferred]] of sample(Object.entries(CASES), 2)) {
    it(name, async () => {
      const declarations = `optimizer pairs {\n${START}\n${pairs}\n}\noptimizer loops {\n${START}\n${loops}\n}`;
      // Only short vectors are packed.
      for (const dimension of [3, 40]) {
        const line = `train quadratic(dimension: ${dimension}) with rule across workers(${N}) for 3 steps`;
        const [found, expected] = await trainEach(declarations, line, ['pairs', 'loops']);
        assertSameWeights(found, expected, name, 0);
      }
      const { planned } = await analyze(`${declarations}\nexperiment e { train quadratic with pairs for 1 steps }`);
      const { body } = (planned!.plan.experiments[0].run as Train).optimizer as KindExpr;
      const { deferred: found } = findPairValues(checkBody(body!, false).program);
      const names = [...found].flatMap((one) => ('target' in one && one.target.written) || []);
      assert.deepEqual(names.sort(), deferred);
    });
  }
});
