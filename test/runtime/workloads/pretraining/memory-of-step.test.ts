/**
 * Memory of a training step: closed forms of its parts, and peaks that were measured with Megatron-LM and in
 * fine-tuning.
 */
import assert from 'node:assert/strict';
import type { Args } from '../../../validation/steps/row.ts';
import { TODAYS_ROWS } from '../../../validation/steps/todays-rows.ts';
import { stepOfRow } from '../../../validation/steps/with-constants.ts';
import { RUNS } from '../../../validation/training-steps.ts';
import { kind, LLAMA_8B, stepOf } from './step-of.ts';

const WEIGHTS = 8_030_261_248;
const memoryOf = (args: Args) => stepOf(LLAMA_8B, { batch: 64, ...args }).memory;
const stateOf = (args: Args): number => {
  const { parts } = memoryOf({ zero: 0, ...args });
  return parts.weights + parts.gradients + parts.optimizer;
};

describe('memory of a training step', () => {
  it('has 16 bytes per weight in single precision, and one less for weights of 1 B than for those of 2 B', () =>
    assert.deepEqual(
      ['fp32', 'bf16', 'fp8'].map((weights) => stateOf({ weights }) / WEIGHTS),
      [16, 18, 17],
    ));

  it('has 2 bytes for the 8 of Adam in eight bits, and none for a copy of the weights that is not kept', () =>
    assert.deepEqual([stateOf({ adam: 'int8' }), stateOf({ masterWeights: false })], [12 * WEIGHTS, 14 * WEIGHTS]));

  for (const [zero, ofWeights, ofGradients, ofOptimizer] of [
    [0, 1, 1, 1],
    [1, 1, 1, 8],
    [2, 1, 8, 8],
    [3, 8, 8, 8],
  ]) {
    it(`divides 2, 4 and 12 bytes per weight with \`zero: ${zero}\``, () => {
      const { parts } = memoryOf({ zero });
      const gathered = zero === 3 ? 4 * 218_112_000 : 0;
      assert.equal(parts.weights, (2 * WEIGHTS) / ofWeights + gathered);
      assert.equal(parts.gradients, (4 * WEIGHTS) / ofGradients);
      assert.equal(parts.optimizer, (12 * WEIGHTS) / ofOptimizer);
    });
  }

  it('is that of one node if each node divides a copy', () => {
    const hybrid = stepOf(LLAMA_8B, { zero: 3, shard: 8, batch: 64 }, kind('topology', 'h100', { nodes: 4 }));
    assert.deepEqual(hybrid.memory, memoryOf({ zero: 3 }));
  });

  it('gathers no weights if the model has one copy', () =>
    assert.deepEqual(memoryOf({ zero: 3, tensor: 8 }), memoryOf({ zero: 0, tensor: 8 })));

  it('keeps two bytes per number between blocks of the blocks that are computed again', () => {
    const [input, whole] = [2 * 8192 * 4096, memoryOf({ zero: 3 }).parts.activations / 32];
    assert.equal(memoryOf({ zero: 3, recompute: 'all' }).parts.activations, 32 * input + whole);
    assert.equal(memoryOf({ zero: 3, recomputeBlocks: 5 }).parts.activations, 5 * input + 28 * whole);
  });

  // Source: tools/get_training_info of pull request 482 of github.com/NVIDIA/Megatron-LM, with samples of 2,048 tokens.
  // GB.
  for (const [title, given, peak] of [
    ['data 8', { microBatch: 2 }, 74.2],
    ['tensor 2, data 4', { tensor: 2, microBatch: 4 }, 59.8],
    ['pipeline 2, data 4', { pipeline: 2, microBatch: 2 }, 53.5],
    ['tensor 8', { tensor: 8, microBatch: 4 }, 30.9],
  ] as const) {
    it(`is within 5 % of the measured peak of Llama 2 7B with ${title}`, () => {
      const division = { ...given, sequence: false, batch: 128, program: kind('program', 'megatron2021') };
      const { total } = stepOf(kind('workload', 'llama2_7b', { context: 2048 }), division).memory;
      assert.ok(Math.abs(total / 1e9 / peak - 1) < 0.05, `${total / 1e9} GB`);
    });
  }

  it('refuses no published run whose source has all its settings', () => {
    for (const row of RUNS.filter(({ isIncomplete }) => !isIncomplete))
      assert.doesNotThrow(() => stepOfRow(row, false));
  });

  it('does not fit with a margin for any run of the Playbook that crashed', () => {
    const crashed = TODAYS_ROWS.filter(({ seconds }) => Number.isNaN(seconds));
    assert.deepEqual([crashed.length, crashed.filter((row) => stepOfRow(row).memory.fit === 'fits')], [21, []]);
  });
});

describe('memory of fine-tuning', () => {
  it('has 16 bytes for each of the 41,943,040 weights that PEFT counts for rank 16', () =>
    assert.equal(stateOf({ lora: 16 }), 2 * WEIGHTS + 16 * 41_943_040));

  it('has four bits in the blocks, and 16 in the embedding and the output layer', () => {
    const blocks = 32 * 218_112_000;
    const expected = 0.55 * blocks + 2 * (WEIGHTS - blocks) + 16 * 41_943_040;
    assert.ok(Math.abs(stateOf({ lora: 16, weights: 'nf4' }) - expected) < 1);
  });

  it('moves to the host what it takes from the GPU', () => {
    const { total } = memoryOf({ zero: 3 });
    for (const offload of ['optimizer', 'gradients', 'all']) {
      const moved = memoryOf({ zero: 3, offload });
      assert.ok(moved.host > 0 && Math.abs(moved.total + moved.host - total) < 1, offload);
    }
  });

  // Source: issue 5977 of github.com/hiyouga/LlamaFactory, as nvidia-smi shows it.
  it('is too much for Llama 3 8B on 8 RTX 3090, and about 13 GB with offloading', () => {
    const [plain, offloaded] = ['none', 'all'].map((offload) => {
      const division = { zero: 3, batch: 16, recompute: 'all', offload, program: kind('program', 'deepspeed') };
      return stepOf(
        kind('workload', 'llama3_8b', { context: 1024 }),
        division,
        kind('topology', 'rtx3090', { nodes: 1 }),
      ).memory;
    });
    assert.deepEqual([plain.fit, offloaded.fit], ['does not fit', 'fits']);
    assert.ok(Math.abs((offloaded.total + offloaded.besides) / 13e9 - 1) < 0.15, JSON.stringify(offloaded));
  });

  // Source: issue 987 of github.com/meta-pytorch/torchtune. The batch and the length of samples are assumed.
  it('is about 51 GB for Llama 2 70B on 8 A100 with a paged optimizer', () => {
    const division = {
      zero: 3,
      batch: 8,
      recompute: 'all',
      gradients: 'bf16',
      offload: 'optimizer',
      masterWeights: false,
    };
    const { total, besides } = stepOf(
      kind('workload', 'llama2_70b'),
      division,
      kind('topology', 'a100', { nodes: 1 }),
    ).memory;
    assert.ok(Math.abs((total + besides) / 51e9 - 1) < 0.15, `${total} ${besides}`);
  });
});
