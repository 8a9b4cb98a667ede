/** Vectors that are infinite, heavily compressed, or compressed twice. */
import assert from 'node:assert/strict';
import { sample } from '../../size.ts';
import { trainEach } from '../bodies/methods/run-file.ts';

describe('robust aggregators', () => {
  const rules = [
    'median',
    'geometricMedian',
    'trimmedMean(3)',
    'krum(3)',
    'multiKrum(3)',
    'majority',
    'nearestNeighborMixing(median, 3)',
    'bucketing(geometricMedian)',
    'centeredClipping(1)',
    'centeredClipping(1, center: median)',
  ];
  const infinite = 'exp(1000 + 0 * v)';
  for (const sent of sample(
    [infinite, `(-1) ^ worker * ${infinite}`, `0 * ${infinite}`, '1.7e308 + 0 * v', '-1e150 + 0 * v'],
    3,
  )) {
    it(`survive three vectors of ${sent}`, async () => {
      const line =
        'train quadratic([1, 2], noise: 0.01) with sgd(0.05) across workers(14, corrupted: 3 / 14, attack: extreme, aggregator: rule) for 100 steps';
      const runs = await trainEach(`attack extreme { result = ${sent} }`, line, rules);
      for (const [k, { metrics }] of runs.entries())
        assert.ok((metrics.loss ?? 1) < 0.1, `${rules[k]}: ${metrics.loss}`);
    });
  }
});

describe('composed compressors', () => {
  it('send indices and quantized values, and never more than a single one', async () => {
    const bits = {
      'both(topK(count: 10), qsgd(4))': 10 * (10 + 4) + 32,
      'both(qsgd(4), topK(count: 10))': 10 * (10 + 4) + 32,
      'both(randomK(count: 10), halfPrecision)': 10 * 16,
      'both(topK(count: 10), topK(50%))': 10 * (10 + 32),
      'both(signs, halfPrecision)': 1000 + 32,
      'both(piecewise(at: [1], values: [uncompressed, topK(count: 10)]), halfPrecision)': (16_000 + 260) / 2,
    };
    const runs = await trainEach(
      'optimizer both(a: compressor, b: compressor) { x = x - 0.1 * average(b(2 * a(gradientAt(x)))) }',
      'train quadratic(dimension: 1000) with rule across workers(4) for 2 steps\nlet sent = bytesUploaded',
      Object.keys(bits),
    );
    assert.deepEqual(
      runs.map(({ metrics }) => (8 * Number(metrics.bytesUploaded)) / 2),
      Object.values(bits),
    );
  });
});

describe('the default consensus step of CHOCO-SGD', () => {
  it('keeps the workers together', async () => {
    const rules = [
      'topK(2%)',
      'topK(10%)',
      'topK(30%)',
      'topK(10%, chunk: 50, domain: frequencies)',
      'randomK(10%)',
      'qsgd(1)',
      'signs',
    ];
    const line = `train quadratic(dimension: 50, noise: 1) with gossipSgd(0.001) across workers(9, compressor: rule, errorFeedback: true) on torus(3, 3, bandwidth: 1 GB/s) for 600 steps`;
    for (const [k, { metrics }] of (await trainEach('', line, rules)).entries())
      assert.ok((metrics.consensusError ?? 1) < 0.1, `${rules[k]}: ${metrics.consensusError}`);
  });
});
