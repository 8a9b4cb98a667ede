/** Updates, chains, a repeated `_`, inferred types and `zip`. `test/evaluator` runs them in random programs. */
import assert from 'node:assert/strict';
import { createSourceFormatter } from '../../language/editor/formatting/format-source.ts';
import { renamed, tokensOf } from './editor/editor-harness.ts';
import { afterFirstFixes } from './editor/offered-fixes.ts';
import { analyze, expectIssues } from './marks.ts';
import { reportsOfText } from './semantics/functions/reports-of-text.ts';

const training = (...lines: readonly string[]): string => `
  fn drawn(v: vector) = floor(3 * uniform(1)[0] + 0 * v[0])
  optimizer rule {
    ${lines.join('\n')}
  }
  experiment e {
    train quadratic([1, 2, 3]) with rule across workers(2, computeTime: 1 ms)
      on switched(2, bandwidth: 1 MB/s) using ring for 20 steps
  }`;

const topology = (...lines: readonly string[]): string => `
  fn drawn() { return floor(3 * random()) }
  topology pair {
    let hits = [1, 1, 1]
    for _ in 0 ..< 30 { ${lines.join('\n')} }
    node u[2]
    link u[0] <-> u[1] (bandwidth: dot(hits, [1, 100, 10_000]) * 1 kB/s)
  }
  experiment e { allreduce 1 MB on pair using ring }`;

const STEP = 'x = x - 0.1 * average(gradientAt(x))';

/** The operands draw, compute a gradient or send. Their values are 0, 1 or 2. */
const EFFECTS = ['floor(3 * uniform(1)[0])', 'drawn(x)', 'argmax(gradientAt(x))', 'argmax(average(x))'];

async function assertSamePlan(short: string, long: string): Promise<void> {
  const [found, expected] = [await analyze(short), await analyze(long)];
  assert.ok(expected.planned, JSON.stringify(expected.issues));
  assert.deepEqual(found.planned?.plan, expected.planned.plan);
  assert.deepEqual(
    found.issues.map(({ code }) => code),
    expected.issues.map(({ code }) => code),
  );
}

async function assertSameResults(short: string, long: string): Promise<void> {
  const [found] = await reportsOfText(short);
  const [expected] = await reportsOfText(long);
  assert.deepEqual(found.rows, expected.rows);
}

describe('an update', () => {
  for (const [short, long] of [
    ['x -= 0.1 * gradient\n + x', 'x = x - (0.1 * gradient + x)'],
    ['x += 0.1 * gradient', 'x = x + 0.1 * gradient'],
    ['let m = zeros()\nm += gradient\nx -= m', 'let m = zeros()\nm = m + gradient\nx = x - m'],
    ['x[length(x) - 1] /= 2 * gradient[0]', 'x[length(x) - 1] = x[length(x) - 1] / (2 * gradient[0])'],
  ]) {
    it(`has the plan and the warnings of ${JSON.stringify(long)}`, () =>
      assertSamePlan(training(short), training(long)));
  }

  for (const index of EFFECTS) {
    it(`evaluates the index ${index} once`, () =>
      assertSameResults(
        training(STEP, `x[${index}] += 1`, `x[${index}] *= uniform(1)[0]`),
        training(STEP, `let i = ${index}`, 'x[i] = x[i] + 1', `let j = ${index}`, 'x[j] = x[j] * uniform(1)[0]'),
      ));
  }

  it('draws an index once in a topology', () =>
    assertSameResults(topology('hits[drawn()] += 1'), topology('let i = drawn()', 'hits[i] = hits[i] + 1')));

  it('reports each mistake once', () =>
    expectIssues(`
      fn f(items: list<time>) {
        items[wrong] += 1 s
              ^^^^^ name/unknown
        items[0] += 1 MB
                    ^^^^ unit/mismatch
        total += 1
        ^^^^^ name/unknown
        return items
      }`));
});

describe('a chain of comparisons', () => {
  it('has the plan of `and`', () =>
    assertSamePlan(training(`if 2 <= step < 9 { ${STEP} }`), training(`if 2 <= step and step < 9 { ${STEP} }`)));

  for (const middle of EFFECTS) {
    it(`evaluates ${middle} once`, () =>
      assertSameResults(
        training(STEP, `if 0 <= ${middle} < 2 { x = x / 2 }`),
        training(STEP, `let b = ${middle}`, 'if 0 <= b and b < 2 { x = x / 2 }'),
      ));
  }

  it('draws from left to right, also for vectors', () =>
    assertSameResults(
      training(STEP, 'x = x + (normal() < normal() < normal())'),
      training(STEP, 'let (a, b, c) = (normal(), normal(), normal())', 'x = x + (a < b and b < c)'),
    ));

  it('draws once in a topology', () =>
    assertSameResults(topology('if 0 < drawn() < 2 { hits[0] += 1 }'), topology('if drawn() == 1 { hits[0] += 1 }')));

  it('works in targets, claims, guards and recursions', () =>
    reportsOfText(`
      fn depth(k: count) = if k == 0 then 1 else if 0 < depth(k - 1) < 99 then k else 0
      experiment e {
        train quadratic([1]) with sgd(0.5) until 0.1 < distance < 0.2 within 9 steps
        expect 4 > steps >= 3 where 0 < loss < 1
        expect not 5 < steps < [1][steps] and depth(40) == 40
      }`));

  it('reports each mistake once', () =>
    expectIssues(`
      let a = 0 < wrong < 1
                  ^^^^^ name/unknown
      let b = 0 < "text" < 1
                  ^^^^^^ type/mismatch
      let c = 0 s < 1 s < 1 MB
                          ^^^^ unit/mismatch`));
});

describe('a repeated `_`', () => {
  it('is valid in files, experiments, bodies and loops, and gives no column', async () => {
    const [{ rows }] = await reportsOfText(`
      let (_, a, _) = (1, 2, 3)
      let (_, b) = (4, 5)
      fn f(row: list<real>) {
        let (_, total, _) = row
        for _ in 0 ..< 2, _ in 0 ..< 3 { for _ in 0 ..< 4 { total += 1 } }
        return total
      }
      experiment e {
        train quadratic([1]) with sgd(0.5) for a + b steps
        let (_, c, _) = (loss, steps, 1 s)
        expect f([0, c, 0]) == 31 and sum([k for (_, k, _) in [(1, c, 3)], _ in 1 .. 2, _ in 1 .. 3]) == 42
        expect sum([_ for _ in 1 .. 3]) == 6
      }`);
    assert.ok('c' in rows[0] && !('_' in rows[0]));
  });

  it('cannot be read', () =>
    expectIssues(`
      let (_, _) = (1, 2)
      let a = _
              ^ name/ambiguous
      let b = [_ for _ in 0 .. 1, _ in 0 .. 1]
               ^ name/ambiguous`));
});

describe('a parameter without a type', () => {
  it('needs a literal default', () =>
    expectIssues(`
      fn f(lr = 1 / 8) = lr
           ^^ type/missing`));

  for (const use of [
    'o(0.5) for 9 steps',
    'o(r) for 9 steps vary r = [1, 0.5]',
    'o(r) for 9 steps search r = 0.1 .. 0.9 minimize loss within 9 runs',
  ]) {
    it(`becomes real by a fix for ${use}`, async () => {
      const text = `optimizer o(lr = 1) { x -= lr * gradient }\nexperiment e { train quadratic([1]) with ${use} }`;
      assert.match((await analyze(text)).issues[0].hint ?? '', /`lr = 1\.0`/);
      assert.equal(await afterFirstFixes(text), text.replace('lr = 1', 'lr = 1.0'));
    });
  }

  it('gets the type of any other default from a fix', async () =>
    assert.equal(
      await afterFirstFixes('optimizer o(k = 2 ^ 3, c = topK(1%)) { x -= k * c(gradient) }'),
      'optimizer o(k: count = 2 ^ 3, c: compressor = topK(1%)) { x -= k * c(gradient) }',
    ));
});

describe('a trailing comma', () => {
  it('changes no label and no claim', () => {
    const text = `experiment e {
      train quadratic([1,],) with method for 2 steps
      vary method = [sgd(0.1,), sgd(0.2,),]
      expect abs(loss[method: sgd(0.1)],) < 1
      chart bar(x: method, y: abs(loss,),)
    }`;
    return assertSamePlan(text, text.replace(/,(?=[)\]])/g, ''));
  });
});

describe('`zip` and `enumerate`', () => {
  it('give axes and columns, also of kinds and of more than two lists', () =>
    reportsOfText(`
      optimizer own { x -= gradient  measure size = 7 }
      experiment e {
        train quadratic([1]) with method for k steps
        vary (method, k, left) = zip([sgd(0.5), own], 1 .. 2, [0.5, 0])
        let weighted = sum([i * value for (i, value) in enumerate([loss, steps, 1])])
        expect distance == left and weighted == k + 2
        expect size == 7 where k == 2
        expect sum([w * mean(row) for (w, row) in zip([1, 2], [[1, 3], [5]])]) == 12
      }`));

  it('take vectors and compressors, and evaluate each list once', () =>
    assertSameResults(
      training(
        'for (w, c, g) in zip([0.1, worker], [topK(50%), signs], [gradientAt(x), normal()]) { x -= w * c(g) }',
        STEP,
      ),
      training(
        'let (w, c, g) = ([0.1, worker], [topK(50%), signs], [gradientAt(x), normal()])',
        'for i in 0 .. 1 { let one = c[i]\nx -= w[i] * one(g[i]) }',
        STEP,
      ),
    ));

  it('are differentiated', () =>
    reportsOfText(`
      problem p {
        state u = [1]
        state v = [1]
        loss = sum([c * sum(w) for (c, w) in zip([3, 2], [u, v])])
        for (i, part) in enumerate([sum(u), sum(v)]) { loss += 2 * i * part }
      }
      experiment e { train p with sgd(0.1) for 1 steps  expect gradientNorm == 5 }`));

  it('refuse unequal lengths, and stored tuples of vectors', async () => {
    await expectIssues(`
      let a = zip([1, 2], 0 .. 2)
              ^^^^^^^^^^^^^^^^^^^ type/list found 2 and 3 items
      fn f(v: vector) = enumerate([v])
                        ^^^^^^^^^^^^^^ type/list a loop must unpack`);
    const text = training(STEP, 'for (k, v) in zip(0 .. step, [x]) { x += k * v }');
    const [{ failures }] = await reportsOfText(text, { mayFail: true });
    assert.match(JSON.stringify(failures), /equal length, found 2 and 1 items/);
  });

  it('are hidden by the functions of a file', () =>
    assertSameResults(
      `fn zip(v: vector) = v / 2\nfn enumerate(k: count) = [(k, 1)]${training(STEP, 'for (a, b) in enumerate(2) { x = zip(x) + a + b }')}`,
      training(STEP, 'x = x / 2 + 2 + 1'),
    ));
});

describe('a tuple', () => {
  it('is assigned in optimizers and problems', async () => {
    await assertSameResults(
      training(STEP, 'let p = (x, 2 * x)', 'p = (p[1], p[0])', 'x = p[0] - p[1] / 2'),
      training(STEP, 'x = 2 * x - x / 2'),
    );
    await reportsOfText(`
      problem fibonacci {
        state w = [1]
        let p = (0, sum(w))
        for _ in 1 .. 5 { p = (p[1], p[0] + p[1]) }
        loss = p[1]
      }
      experiment e { train fibonacci with sgd(0.1) for 1 steps  expect gradientNorm == 8 }`);
  });
});

describe('short forms in the editor', () => {
  const text = 'fn f(a = [1], k = 0) {\n  if 0 <= k < 1 { a[k] -= k }\n  return a\n}\n';

  it('are formatted', () => assert.equal(createSourceFormatter()(text.replace(/ (<=|<|-=|=) /g, '$1')), text));

  it('have one token and one edit for each name', async () => {
    assert.equal((await tokensOf(text)).map((token) => token[0]).join(''), 'fakkakka');
    assert.equal(await renamed(text.replace('[k', '[|k'), 'j'), text.replaceAll('k', 'j'));
  });
});
