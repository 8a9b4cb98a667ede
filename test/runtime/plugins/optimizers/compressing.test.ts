/** Optimizers that include the compression of their workers. */

import assert from 'node:assert/strict';
import type { Setting } from '../../../../runtime/api/method.ts';
import { meanOfSenders } from '../../../../runtime/plugins/optimizers/de-mo/mean-of-senders.ts';
import { analyze } from '../../../language/marks.ts';
import { runText } from '../../operations/run-text.ts';

const PROBLEM = 'softmaxRegression(iris, split: sorted, regularization: 0.1)';

const runOf = async (optimizer: string, settings = '', steps = 60) =>
  (
    await runText(
      `train ${PROBLEM} with ${optimizer} across workers(3${settings}) on ring(3, bandwidth: 1 Mbps) using ring for ${steps} steps`,
    )
  )[0];

describe('optimizers with their own compression', () => {
  for (const [named, plain, settings] of [
    [
      'deMo(0.01, share: 25%, chunk: 4)',
      'signSgd(0.01)',
      'topK(25%, chunk: 4, domain: frequencies), feedbackDecay: 0.999',
    ],
    [
      'sparseLoCo(adamw(0.01), period: 5, share: 25%, outerLr: 0.8)',
      'diloco(adamw(0.01), sgd(0.8), period: 5)',
      'topK(25%, chunk: 4096, bits: 2), feedbackDecay: 0.95',
    ],
    ['clipped(ef21(sgd(0.3), topK(20%)), maxNorm: 1)', 'clipped(sgd(0.3), maxNorm: 1)', 'topK(20%), feedback: changes'],
  ]) {
    it(`${named} has the loss, the bytes and the time of its parts`, async () => {
      const [own, ofParts, whole] = await Promise.all([
        runOf(named),
        runOf(plain, `, errorFeedback: true, compressor: ${settings}`),
        runOf(plain),
      ]);
      for (const metric of ['loss', 'bytesSent', 'wallClock']) assert.equal(own[metric], ofParts[metric], metric);
      assert(own.bytesSent! < whole.bytesSent! && own.loss !== whole.loss);
    });
  }

  it('`deMo` can divide each frequency by the workers that have sent it', async () => {
    // Two workers send the constant frequency and one the other; the last number is in no complete chunk.
    const each = (_x: Float64Array, rows: Float64Array) => rows.set([1, 1, 0, 3, 3, 5, 1, -1, 0]);
    const setting = { gradients: { each }, facts: { dimension: 3 }, nWorkers: 3 } as Setting;
    const mean = new Float64Array(3);
    meanOfSenders(setting, 2).combined(mean, mean);
    for (const [i, expected] of [3, 1, 5].entries()) assert(Math.abs(mean[i] - expected) < 1e-12, `${mean}`);
    const [all, senders] = await Promise.all(
      ['all', 'senders'].map((over) => runOf(`deMo(0.01, share: 25%, chunk: 4, meanOver: ${over})`)),
    );
    assert(all.loss !== senders.loss && all.bytesSent === senders.bytesSent);
  });

  it('`ef21` reaches the optimum of workers with different data, which plain error feedback does not', async () => {
    const [whole, changes, omitted] = await Promise.all([
      runOf('sgd(0.3)', '', 3000),
      runOf('ef21(sgd(0.3), topK(20%))', '', 3000),
      runOf('sgd(0.3)', ', compressor: topK(20%), errorFeedback: true', 3000),
    ]);
    assert(Math.abs(changes.loss! - whole.loss!) < 1e-9, `${changes.loss} and ${whole.loss}`);
    assert(omitted.loss! - whole.loss! > 1e-7);
  });

  for (const [line, message] of [
    ['deMo(0.01)', /`deMo` compresses the messages between workers, but this run has no workers/],
    ['deMo(0.01) across workers(3, compressor: signs, errorFeedback: true)', /`deMo` has its own compression/],
    ['diloco(deMo(0.01), sgd(1)) across workers(3)', /`inner` must be a gradient-based optimizer/],
  ] as const) {
    it(`refuses ${line}`, async () => {
      const { issues } = await analyze(`experiment e { train ${PROBLEM} with ${line} for 5 steps }`);
      assert.equal(issues.length, 1);
      assert.match(issues[0].message, message);
    });
  }
});
