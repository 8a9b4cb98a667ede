/** Closed forms for messages of gradients and weights, on a network that takes a fixed time per byte. */
import assert from 'node:assert/strict';
import { stepOfModel } from '../../../../runtime/kit/pretraining/step-of-model.ts';
import { h100Gpu } from '../../../../runtime/plugins/accelerators/gpus/h100.ts';
import { parallel } from '../../../../runtime/plugins/divisions/parallel.ts';
import { llama38b } from '../../../../runtime/plugins/workloads/models/llama3-8b.ts';
import { bound } from '../../../../runtime/testing/with-defaults.ts';

const [WEIGHTS, OF_BLOCKS] = [8_030_261_248, 32 * 218_112_000];
/** B/s */
const RATE = 1e12;

function timesOf(given: object, messageShare = 0) {
  const model = llama38b.model!({ context: 8192 } as never);
  const division = parallel.divide(bound(parallel, { batch: 8, ...given }).values as never, 8, 8192);
  const gpu = h100Gpu.gpu!(bound(h100Gpu, { messageShare }).values as never)!;
  return stepOfModel(model, division, gpu, { timeOf: ({ size }) => size / RATE, sharedWithData: () => 0 }).times;
}

const assertNear = (found: number, expected: number): void =>
  assert(Math.abs(found / expected - 1) < 1e-9, `expected ${expected}, found ${found}`);

describe('a step of a divided model', () => {
  it('sends weights and gradients in their formats', () => {
    const sent = (formats: object): number => (timesOf({ overlap: false, ...formats }).data * RATE) / WEIGHTS;
    assertNear(sent({}), 2 + 4);
    assertNear(sent({ gradients: 'bf16' }), 2 + 2);
    assertNear(sent({ messages: 'bf16', weights: 'fp8' }), 1 + 2);
  });

  it('computes longer by the share that the kernels of hidden messages take', () => {
    const delay = (given: object): number => timesOf(given, 0.25).total - timesOf(given).total;
    assertNear(delay({ zero: 0 }), (0.25 * 4 * WEIGHTS) / RATE);
    assertNear(delay({ zero: 3 }), (0.25 * (2 + 2 + 4) * OF_BLOCKS) / RATE);
    assert.equal(delay({ overlap: false }), 0);
  });

  it('has no bubble without a pipeline', () => {
    for (const tensor of [1, 2, 4]) assert.equal(timesOf({ tensor, batch: 1024 }).bubble, 0);
  });
});
