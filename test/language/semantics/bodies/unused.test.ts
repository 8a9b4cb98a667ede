import assert from 'node:assert/strict';
import { analyze, expectIssues, fullText } from '../../marks.ts';

/** The issues of an optimizer with these lines, as `line code`. */
async function issuesOf(...lines: readonly string[]): Promise<string[]> {
  const { issues } = await analyze(`optimizer mine {\n${lines.join('\n')}\n}`);
  return issues.map(({ place, code }) => `${lines[place.startLine - 1]} ${code}`);
}

describe('warnings in the body of a method', () => {
  it('find values, states and messages without an effect', async () => {
    const g = 'let g = gradientAt(x)';
    assert.deepEqual(await issuesOf('state m = 0', g, 'let a = average(g)', 'm = 0.9 * m + g', 'x = x - g'), [
      'state m = 0 method/unused',
      'let a = average(g) method/unused',
    ]);
    assert.deepEqual(await issuesOf(g, 'x = x - g', 'g = average(g)'), ['g = average(g) method/unused']);
    assert.deepEqual(await issuesOf('let y = x', 'x = x - gradient', 'x = 2 * y'), ['x = x - gradient method/unused']);
  });

  it('mark their statement or their experiment', () =>
    expectIssues(`
      optimizer a { let g = 2 * gradient  x = x - gradient }
                    ^^^^^^^^^^^^^^^^^^^^ warning method/unused
      optimizer b { let old = x  x = x - gradient + 0.9 * (x - old)  old = x }
                    ^^^^^^^^^^^ warning method/let-for-state
      optimizer c { x = x - gradientAt(x) }
      experiment e { train quadratic([1]) with c across workers(4) on torus(4, bandwidth: 1 GB/s) using ring for 9 steps }
                                               ^ warning method/no-communication
    `));

  it('leave values that act later, through a condition, or on a metric', async () => {
    assert.deepEqual(await issuesOf('state last = 0', 'x = x - gradient + last', 'last = gradient'), []);
    assert.deepEqual(await issuesOf('let n = norm(x)', 'if n > 1 { x = x - gradient }'), []);
    assert.deepEqual(await issuesOf('state s = 0', 's = s + x', 'measure total = norm(s)', 'x = x - gradient'), []);
    assert.deepEqual(await issuesOf('let d = zeros()', 'if step > 1 { d = x } else { d = gradient }', 'x = x - d'), []);
    assert.deepEqual(await issuesOf('let d = zeros()', 'for k in 0 ..< 3 { d = 0.5 * d + gradient }', 'x = x - d'), []);
  });

  it('find a `let` that should be a `state`, and fix it', async () => {
    const update = ['m = 0.9 * m + gradient', 'x = x - m'];
    assert.deepEqual(await issuesOf('let m = zeros()', ...update), ['let m = zeros() method/let-for-state']);
    assert.deepEqual(await issuesOf('let old = x', 'x = x - gradient + 0.9 * (x - old)', 'old = x'), [
      'let old = x method/let-for-state',
    ]);
    const { issues } = await analyze(`optimizer mine {\nlet m = 0\n${update.join('\n')}\n}`);
    assert.equal(issues[0].fixes?.[0].replacement, 'state m = 0');
    assert.match(fullText(issues[1]), /`state m = 0`/);
    const counter = await analyze('optimizer mine {\nlet t = 0\nt = t + 1\nx = x - gradient / t\n}');
    assert.equal(counter.issues[0].fixes?.[0].replacement, 'state t: real = 0');
  });

  it('find workers that never communicate, with and without a network', async () => {
    const text = (rest: string) =>
      `optimizer mine { x = x - gradientAt(x) }\nexperiment e { train quadratic([1, 4]) with mine across workers(4) ${rest} for 9 steps }`;
    const codes = async (rest: string) => (await analyze(text(rest))).issues.map(({ code }) => code);
    assert.deepEqual(await codes('on torus(4, bandwidth: 1 GB/s) using ring'), ['method/no-communication']);
    assert.deepEqual(await codes(''), ['method/no-communication']);
  });

  it('point from `print`, from a vector and from a state in a chart to `measure`', async () => {
    const first = async (text: string) => fullText((await analyze(text)).issues[0]);
    assert.match(
      await first('optimizer mine {\n  print(norm(x))\n  x = x - gradient\n}'),
      /`measure name = …`.*logpoint/,
    );
    assert.match(await first('optimizer mine { x = x - gradient  measure size = x }'), /`norm\(x\)`/);
    const chart = 'experiment e { train quadratic([1]) with mine for 9 steps  expect m < 1 }';
    assert.match(
      await first(`optimizer mine { state m = 0  m = m + gradient  x = x - m }\n${chart}`),
      /`measure m = norm\(m\)`/,
    );
  });
});
