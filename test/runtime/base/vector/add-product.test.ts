/** Products with vector instructions against plain loops, for random sizes and strides. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { addPlainProduct, addProduct, addSparseProduct } from '../../../../runtime/base/vector/add-product.ts';
import { SOURCE_HASH } from '../../../../runtime/base/vector/generated/module.ts';
import { keepPositive } from '../../../../runtime/base/vector/keep-positive.ts';
import { memoryOfKernels, plainMemory } from '../../../../runtime/base/vector/load-kernels.ts';
import { transpose } from '../../../../runtime/base/vector/transpose.ts';
import { createWorkspace } from '../../../../runtime/base/vector/workspace.ts';

const random = createStream(1, 0, 'products');
const between = (from: number, to: number): number => from + random.integer(to - from + 1);

describe('the vector kernels', () => {
  it('run on this machine', () => assert(memoryOfKernels().kernels));

  it('are compiled from their source; otherwise run `node scripts/generate/compile-kernels.mjs`', () => {
    const names = readdirSync('runtime/base/vector/kernels').filter((name) => name.endsWith('.ts'));
    const files = [
      ...names.sort().map((name) => `runtime/base/vector/kernels/${name}`),
      'runtime/base/vector/reserved.ts',
    ];
    const source = Buffer.concat(files.map((file) => readFileSync(file)));
    assert.equal(SOURCE_HASH, createHash('sha256').update(source).digest('hex'));
  });

  for (const type of [Float64Array, Float32Array]) {
    it(`multiply ${type.name}s as plain loops do, to the last bit`, () => {
      for (let setting = 0; setting < 200; setting++) {
        const [m, k, n] = [between(1, 9), between(0, setting % 20 === 0 ? 600 : 20), between(1, 40)];
        const isTurned = random.integer(2) === 1;
        const [rowOfA, rowOfB, rowOfC] = [(isTurned ? m : k) + between(0, 3), n + between(0, 3), n + between(0, 3)];
        const workspace = createWorkspace(
          { a: rowOfA * Math.max(m, k) + 2, b: rowOfB * k + 2, c: rowOfC * m + 2 },
          type as Float64ArrayConstructor,
        );
        const { a, b, c } = workspace();
        for (const values of [a, b, c]) for (let i = 0; i < values.length; i++) values[i] = random.normal();
        const expected = new type(c);
        const left = { of: a, from: 1, row: isTurned ? 1 : rowOfA, column: isTurned ? rowOfA : 1 };
        addPlainProduct({ of: expected, from: 2, row: rowOfC }, left, { of: b, row: rowOfB }, m, k, n);
        addProduct({ of: c, from: 2, row: rowOfC }, left, { of: b, row: rowOfB }, m, k, n);
        assert.deepEqual(c, expected, `${m} x ${k} x ${n}`);
      }
    });

    it(`skip zeros in products of ${type.name}s, except those that meet a number which is not finite`, () => {
      for (const [m, k, n, isTurned, odd] of [
        [131, 17, 115, false, 1],
        [17, 259, 143, true, 1],
        [16, 16, 112, false, Number.POSITIVE_INFINITY],
        [16, 16, 113, true, Number.NaN],
      ] as const) {
        const lengths = { a: m * k, b: k * (n + 1), c: m * (n + 2) };
        const { a, b, c } = createWorkspace(lengths, type as Float64ArrayConstructor)();
        for (const values of [a, b, c]) for (let i = 0; i < values.length; i++) values[i] = random.normal();
        // Zeros of both signs, and a row or column that has nothing else.
        a.set(a.map((value, i) => (value > 0.3 && i >= Math.max(m, k) ? value : 0 * value)));
        b[n + 40] = odd;
        const expected = new type(c);
        const left = isTurned ? { of: a, row: 1, column: m } : { of: a, row: k };
        addPlainProduct({ of: expected, from: 1, row: n + 2 }, left, { of: b, row: n + 1 }, m, k, n);
        addSparseProduct({ of: c, from: 1, row: n + 2 }, left, { of: b, row: n + 1 }, m, k, n);
        assert.deepEqual([...c], [...expected], `${m} x ${k} x ${n}`);
      }
    });

    it(`transpose ${type.name}s and keep positive ones`, () => {
      for (let setting = 0; setting < 50; setting++) {
        const [m, n] = [between(1, 40), between(1, 40)];
        const [row, rowOfTurned] = [n + between(0, 3), m + between(0, 3)];
        const { a, b, c } = createWorkspace({ a: row * m, b: rowOfTurned * n, c: m * row }, type as never)();
        for (let i = 0; i < a.length; i++) a[i] = i % 7 === 0 ? -0 : random.normal();
        transpose({ of: a, row }, { of: b, row: rowOfTurned }, m, n);
        for (let i = 0; i < m; i++) for (let j = 0; j < n; j++) assert.equal(b[j * rowOfTurned + i], a[i * row + j]);
        keepPositive(a, a, c, a.length);
        assert.deepEqual(
          Array.from(c),
          Array.from(a, (value) => (value > 0 ? value : 0)),
        );
      }
    });
  }
});

describe('a workspace', () => {
  it('has separate arrays, also after its memory has grown', () => {
    const memory = plainMemory();
    const small = createWorkspace({ a: 3, b: 5 }, Float64Array, () => memory);
    small().a.fill(1);
    small().b.fill(2);
    assert.deepEqual(Array.from(small().a), [1, 1, 1]);
    const before = small();
    createWorkspace({ large: 100_000 }, Float64Array, () => memory)().large.fill(3);
    assert.notEqual(small().a.buffer, before.a.buffer);
    assert.equal(small().b.length, 5);
  });
});
