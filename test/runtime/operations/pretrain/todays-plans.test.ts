/**
 * What a plan says beside its times: ranges, errors and memory that adds up; and its agreement with a step of layers.
 */
import assert from 'node:assert/strict';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { coveredRows } from '../../../validation/step-coverage.ts';
import { LLAMA_8B, stepOf } from '../../workloads/pretraining/step-of.ts';
import { runText } from '../run-text.ts';

const near = (found: number | null, expected: number, within: number): void =>
  assert.ok(Math.abs(found! / expected - 1) <= within, `expected ${expected}, found ${found}`);

describe('a plan', () => {
  it('has parts of memory that add up, and a range around its days', async () => {
    const [step] = await runText('pretrain llama3_8b with parallel(context: 2, batch: 128) on h100(1) for 1e12 tokens');
    const sumOf = (...names: readonly string[]): number => names.reduce((sum, name) => sum + step[`${name}Memory`]!, 0);
    near(step.memory, sumOf('weight', 'gradient', 'optimizer', 'activation', 'workspace'), 1e-12);
    near(step.gpuMemory, step.memory! + sumOf('program', 'free'), 1e-12);
    assert.ok(step.daysLow! < step.days! && step.days! < step.daysHigh!);
    near(step.dollarsHigh! / step.dollars!, step.daysHigh! / step.days!, 1e-12);
  });

  it('states the error of the validation for its GPU generation, and none for fine-tuning or another architecture', async () => {
    const found = await runText(
      'pretrain llama3_8b with how on h100(1)',
      'vary how = [parallel(zero: 3), parallel(zero: 3, accelerator: b200), parallel(lora: 8), parallel(zero: 3, accelerator: mi300x)]',
    );
    const dense = coveredRows().filter(({ row }) => /^NVIDIA, dense|^MLPerf 4.1 GPT-3/.test(row.group));
    for (const [i, architecture] of ['hopper', 'blackwell'].entries()) {
      const own = dense.filter(({ step }) => step.gpu.architecture === architecture);
      near(found[i].stepError, own.reduce((sum, { error }) => sum + Math.abs(Math.expm1(error)), 0) / own.length, 0.15);
    }
    assert.deepEqual([found[2].stepError, found[3].stepError], [null, null]);
  });

  it('computes as long as the layers of its model', async () => {
    const model = 'llama3_8b(context: 2048, accelerator: h100, precision: fp16)';
    const [layers] = await runText(`allreduce ${model} on h100(2) using nccl`, 'overlap fsdp(unit: 400 MB)');
    const how = 'parallel(zero: 3, batch: 16, gradients: bf16, accelerator: h100(messageShare: 0%))';
    const [plan] = await runText(`pretrain ${model} with ${how} on h100(2)`);
    near(plan.computeTime, layers.computeTime!, 1e-9);
    near(plan.stepTime, layers.stepTime!, 0.1);
  });

  it('takes the same time for each of very many micro-batches', async () => {
    const [few, many] = await runText(
      'pretrain llama3_70b with parallel(tensor: 8, pipeline: 2, batch: n) on h100(8)',
      'vary n = [40_000, 1e9]',
    );
    near(many.tokensPerSecond, few.tokensPerSecond!, 1e-3);
  });

  it('has the default program if it names none', () =>
    assert.equal(stepOf(LLAMA_8B, {}).programKind, builtinCatalog.find('program', 'megatron')));
});
