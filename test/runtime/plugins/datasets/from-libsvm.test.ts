import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { DatasetDescriptor } from '../../../../runtime/api/dataset.ts';
import type { ProblemDescriptor } from '../../../../runtime/api/problem.ts';
import { unpack } from '../../../../runtime/base/files/unpack.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { fromLibsvm } from '../../../../runtime/plugins/datasets/from-libsvm.ts';
import { leastSquares } from '../../../../runtime/plugins/problems/least-squares.ts';
import { logisticRegression } from '../../../../runtime/plugins/problems/logistic-regression.ts';
import { softmaxRegression } from '../../../../runtime/plugins/problems/softmax-regression.ts';
import { samplesOf } from './data-file.ts';

const LINEAR = [leastSquares, logisticRegression, softmaxRegression];

/** The gradient and the metrics of the second of two workers. */
function evaluate(kind: ProblemDescriptor, descriptor: DatasetDescriptor, file: string): unknown[] {
  const data = { descriptor, label: '', values: { file, labels: kind === leastSquares ? 'real' : 'classes' } };
  const random = createStream(1, 0, 'data');
  const problem = kind.build({ data, batch: 3, split: 'blocks', regularization: 0.1 }, { nWorkers: 2, random });
  const x = new Float64Array(problem.dimension).map((_, i) => Math.sin(i));
  const gradient = x.slice();
  problem.gradient(x, gradient, random, 1);
  const at = { step: 0, flowTime: 0, rows: x, nRows: 1 };
  return [problem.batchLoss?.(x, random, 1), gradient, problem.local?.measure(x, 1), problem.measure(x, at, x)];
}

describe('a data set in the LIBSVM format', () => {
  it('is read from gzip, and from bzip2 with several streams', async () => {
    for (const ending of ['gz', 'bz2']) {
      const { features, labels } = await samplesOf(`logisticRegression(fromLibsvm("./sparse.libsvm.${ending}"))`);
      assert.deepEqual([...labels], [1, 0, 1, 0]);
      assert.deepEqual([...features], [1, 0, 0, 0.5, 0, 0, 1, 1, 0, 0, 0.5, 0, 0, 0, 1, 0, 1, 0, 0, 0.25]);
    }
    await assert.rejects(unpack(readFileSync('test/fixtures/training/sparse.libsvm.bz2').subarray(0, 40)), /damaged/);
  });

  it('takes comments, query ids, empty samples, and unsorted indices from 0', () => {
    const { train } = fromLibsvm.build({ file: '# a: b\r\n2 qid:3\t1:1e-1 0:2 # c\r\n\r\n1 \r\n2.0 1:-.5' });
    assert.deepEqual([...train.features], [2, 0.1, 0, 0, 0, -0.5]);
    assert.deepEqual([...train.labels], [1, 0, 1]);
  });

  it('has the same features and classes in its test file', () => {
    const { train, test } = fromLibsvm.build({ file: '-1 1:1\n1 2:1', test: '+1 3:5' });
    assert.deepEqual([train.nFeatures, ...test.features, ...test.labels], [3, 0, 0, 5, 1]);
  });

  it('names a bad line and its file', () => {
    for (const [line, message] of [
      ['1 2', 'expected `index:value`, found `2`'],
      ['1 2:0,5', 'expected a finite number after the colon, found `2:0,5`'],
      ['1 2:nan', 'expected a finite number after the colon, found `2:nan`'],
      ['1,2 2:1', 'expected one number as the label, found `1,2`'],
      ['2:1', 'expected one number as the label, found `2:1`'],
      ['1 2:1 2:1', 'expected each index once, found 2 twice'],
      ['1 -2:1', 'expected an index from 0 to 100,000,000, found `-2:1`'],
      ['0 2:1', 'expected a label that the training samples have, found 0'],
    ]) {
      const [found] = fromLibsvm.check!({ file: '-1 1:1\n1 2:1', test: `1 1:1\n\n${line}` });
      assert.deepEqual([found.param, found.message], ['test', `line 3 of the file: ${message}`]);
    }
  });

  it('gives the linear problems the results of the dense matrix', () => {
    const dense: DatasetDescriptor = {
      ...fromLibsvm,
      build: (values) => structuredClone(fromLibsvm.build(values)),
    };
    const file = '1 1:1 3:0.5\n-1 2:1 3:1\n1 1:0.5 3:-1\n-1 2:1\n1 1:3 2:0.25';
    for (const kind of LINEAR) assert.deepEqual(evaluate(kind, fromLibsvm, file), evaluate(kind, dense, file));
  });

  it('stays sparse in the linear problems', () => {
    const file = Array.from({ length: 12_000 }, (_, i) => `${i % 2} ${4 * i + 1}:1`).join('\n');
    assert.throws(() => fromLibsvm.build({ file }).train.features, /exceed 2 GB/);
    for (const kind of LINEAR) assert.ok(Number(evaluate(kind, fromLibsvm, file)[0]) > 0);
  });
});
