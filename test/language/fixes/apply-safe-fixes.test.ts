/** Fix All rewrites the texts that have one reading, and leaves all others. */
import assert from 'node:assert/strict';
import { sample } from '../../size.ts';
import { errorsIn, offeredFor } from '../editor/offered-fixes.ts';
import { afterFixAll } from './fix-all.ts';

type Place = (text: string) => string;

const top: Place = (text) => `${text}\n`;
const fn: Place = (lines) => `fn f(r: count, k: count, path: list<count>) {\n  ${lines}\n}\n`;
const value: Place = (text) => fn(`let v = ${text}\n  return v`);
const method: Place = (lines) => `optimizer mine {\n  ${lines}\n}\n`;
const algorithm: Place = (lines) => `algorithm mine {\n  ${lines}\n}\n`;
const link: Place = (text) => `topology t = ring(4, bandwidth: ${text})\n`;
const sweep: Place = (line) =>
  `experiment e {\n  train quadratic([1]) with sgd(k / 10) for 5 steps\n  vary k = 1 .. 3 in 3\n  ${line}\n}\n`;

const SAFE: readonly (readonly [place: Place, written: string, fixed: string])[] = [
  [value, 'r**2 + k**2 + (r+1)%k', 'r ^ 2 + k ^ 2 + (r + 1) mod k'],
  [value, 'r%k  # k', 'r mod k // k'],
  [value, 'r ** 2 // the square of r', 'r ^ 2 // the square of r'],
  [value, 'r ** 2 // squared', 'r ^ 2 // squared'],
  [value, '(r xor 2 ^ k) % 8', '(r xor 2 ^ k) mod 8'],
  [value, 'path[r // k]', 'path[r div k]'],
  [value, 'r>0&&k>0', 'r > 0 and k > 0'],
  [value, 'r + 1 in path', 'contains(path, r + 1)'],
  [value, 'r in [1, 2]', 'contains([1, 2], r)'],
  [value, 'r in 0 ..< k', 'contains(0 ..< k, r)'],
  [value, 'k > 1 and r not in (0, 1)', 'k > 1 and not contains([0, 1], r)'],
  [value, '[i in path for i in range(k) if i in path]', '[contains(path, i) for i in 0 ..< k if contains(path, i)]'],
  [value, '1 if r == 0 else 2 if r == 1 else 3', 'if r == 0 then 1 else if r == 1 then 2 else 3'],
  [value, 'max(r, -k + 1 if True else min(r, 2))', 'max(r, if true then -k + 1 else min(r, 2))'],
  [value, '[i if i > 1 else 0 for i in path]', '[if i > 1 then i else 0 for i in path]'],
  [value, 'r\n    + 1 if k > 0 else 2', 'if k > 0 then r\n    + 1 else 2'],
  [value, 'if r > 0 { 1 } else { 2 }', 'if r > 0 then 1 else 2'],
  [value, '[range(r), range(k - 1, -1, -1)]', '[(0 ..< r), (k - 1 ..< -1 by -1)]'],
  [value, 'reverse(path)', 'reversed(path)'],
  [fn, 'return -r if r in path else k', 'return if contains(path, r) then -r else k'],
  [fn, 'a = r; a = a + k;\n  return a', 'let a = r\n  a = a + k\n  return a'],
  [fn, 'd = 2 ^ k\n  return r + d', 'let d = 2 ^ k\n  return r + d'],
  [method, 'square = gradient ^ 2\n  x -= square', 'let square = gradient ^ 2\n  x -= square'],
  [
    top,
    'optimizer o(b1: fraction = 0.9) {\n  g = gradient / (1 - b1 ^ (step + 1))\n  x -= g\n}',
    'optimizer o(b1: fraction = 0.9) {\n  let g = gradient / (1 - b1 ^ (step + 1))\n  x -= g\n}',
  ],
  [method, 'g = gradient\n  x = x - np.sqrt(g**2)', 'let g = gradient\n  x = x - sqrt(g ^ 2)'],
  [method, 'x = x / 2 if step in [1, 2] else x', 'x = if contains([1, 2], step) then x / 2 else x'],
  [method, 'g = gradientAt(x)\n  g = g / 2\n  x -= g', 'let g = gradientAt(x)\n  g = g / 2\n  x -= g'],
  [method, 'g = gradient\n  g = g / norm(g)\n  x -= g', 'let g = gradient\n  g = g / norm(g)\n  x -= g'],
  [algorithm, 'chunks = n', 'chunks n'],
  [algorithm, 'step { copy 0 from 0 to (1) if n > 1 else 0 }', 'step { copy 0 from 0 to if n > 1 then (1) else 0 }'],
  [sweep, 'expect loss <= loss[k=1] where k in [2, 3]', 'expect loss <= loss[k: 1] where contains([2, 3], k)'],
  [top, 'fn f(a: float, b: int) = a * b', 'fn f(a: real, b: count) = a * b'],
  [top, 'optimizer o = sgd(lr = 0.1, schedule=constantRate)', 'optimizer o = sgd(lr: 0.1, schedule: constantRate)'],
  [top, 'topology t = H100(nodes=2)', 'topology t = h100(nodes: 2)'],
  [top, 'workers w = workers(4, accelerator=None)', 'workers w = workers(4)'],
  [link, '100 Gb/sec, latency=5 usec', '100 Gbps, latency: 5 us'],
];

const UNSAFE: readonly (readonly [place: Place, written: string])[] = [
  [value, 'r ^ (2 ** k)'],
  [value, '(r ^ 1) % 8'],
  [value, 'r ** 2\n    + (r ^ 1)'],
  [value, 'r ^ 1  # partner'],
  [value, 'r ^ 1 if k > 0 else r'],
  [value, 'r ** 2 // k'],
  [value, 'r % k // (k + 1)  # rack'],
  [value, 'path[r // k ^ 1]'],
  [value, '2 ** 3 % k'],
  [value, '(k + 10 % -3) ** 2'],
  [value, 'r % k is the rank'],
  [value, '0 < r in path'],
  [value, '0 ..< r if k > 0 else k'],
  [value, 'if r > 0 { 1 } else { 2 }\n    + 3'],
  [value, 'r; -k'],
  [value, 'np.arange(r) + np.arange(r)'],
  [value, 'torch.range(0, r)'],
  [value, 'ptah'],
  [value, 'Path'],
  [fn, 'let d = 2 ** k\n  return r ^ d'],
  [fn, 'if r > 0 { a = 1 } else { a = 2 }\n  return a'],
  [fn, 'partner = r ^ 2\n  return partner'],
  [method, 'partner = worker ^ 1\n  x = receive(x, from: partner) - gradientAt(x)'],
  [fn, 'retrun r'],
  [value, '(r /* first */ if r > k else k)'],
  [algorithm, 'step { for r in range(n) { reduce 0 from r to r ^ 1 } }'],
  [algorithm, 'chunks += n'],
  [method, 'm = gradient\n  m = 0.9 * m + gradient\n  x -= m'],
  [top, 'fn at(v: tensor) = gradientAt(v)\noptimizer o {\n  m = gradient\n  m = m + at(x)\n  x -= m\n}'],
  [method, 't += 1\n  x -= gradient / t'],
  [method, 'm = 0 * gradient\n  m = 0.9 * m + gradient\n  x = x - m'],
  [method, "x = x' * gradient'"],
  [top, 'fn reversed(a: list<count>) = a\nlet b = reverse([1, 2])'],
  [top, 'optimizer o = Lion(0.01)'],
  [top, 'topology t = tours(4, 4, bandwith: 1 GB/s)'],
  [top, 'topology t = torus(4 × 4, bandwidth: 1 GB/s)'],
  [link, '100 gbps'],
  [link, '100 GBps'],
  [link, '100G'],
];

describe('Fix All', () => {
  for (const [place, written, fixed] of sample(SAFE, 4)) {
    it(`fixes ${JSON.stringify(written)}`, async () => {
      assert.equal(await afterFixAll(place(written)), place(fixed));
      assert.deepEqual(await errorsIn(place(fixed)), []);
    });
  }

  for (const [place, written] of sample(UNSAFE, 4)) {
    it(`leaves ${JSON.stringify(written)}`, async () => {
      assert.notDeepEqual(await errorsIn(place(written)), []);
      // The first line starts the loop, and moves the rest of the text.
      const once = await afterFixAll(`let first = 4 if True else 2**2\n\n${place(written)}`);
      assert.equal(once.replace(/^let first = if true then 4 else 2 ?\^ ?2\n\n/, ''), place(written));
      assert.equal(await afterFixAll(once), once);
    });
  }

  it('formats only the changed lines, and keeps each line end', async () => {
    const fixed = await afterFixAll('let a=1  \r\n\r\n\r\n\r\n  let b=2**a  \n\nlet c=3\r\n\nlet d=b%c');
    assert.equal(fixed, 'let a=1  \r\n\r\n\r\n\r\nlet b = 2 ^ a\n\nlet c=3\r\n\nlet d = b mod c');
  });

  it('is not stopped by more syntax errors than one check reports', async () => {
    const comments = (sign: string): string => `${sign} a remark\n`.repeat(20);
    assert.equal(await afterFixAll(comments('#')), comments('//'));
  });
});

describe('a fix beside a sign with two meanings', () => {
  it('is a suggestion, whose message gives the reason', async () => {
    const [safe] = await offeredFor(value('r + 2 ** k'));
    assert.deepEqual([safe.title, safe.isPreferred], ['Replace by `^` (safe)', true]);
    const [suggestion] = await offeredFor(value('r ^ 2 ** k'));
    assert.deepEqual([suggestion.title, suggestion.isPreferred], ['Replace by `^`', false]);
    assert.match(String(suggestion.diagnostic.message), /the exclusive or is `xor`/);
  });
});
