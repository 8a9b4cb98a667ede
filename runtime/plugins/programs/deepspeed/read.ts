/** Reads the JSON configuration of DeepSpeed. It says nothing of the model or the GPUs. */
import type { FullDivision } from '../../../api/pretraining.ts';
import type { TrainingSettings } from '../../../api/program.ts';
import { fieldsOfJson } from '../../../workloads/index.ts';
import { createSettings, definedOf, optimizerOf } from '../shared/settings.ts';

/** With the models of Transformers, DeepSpeed divides only the state. */
export const isInDeepspeed = ({ tensor, pipeline, context, expert, recompute, products }: FullDivision): boolean =>
  tensor * pipeline * context * expert === 1 && (recompute === 'none' || recompute === 'all') && products === 'bf16';

/** Settings that change the time or the memory of a step, and are not modelled. */
const NOT_MODELLED = [
  ...['zero_quantized_weights', 'zero_quantized_gradients', 'zero_quantized_nontrainable_weights'].map(
    (name) => `zero_optimization.${name}`,
  ),
  ...['partition_activations', 'cpu_checkpointing'].map((name) => `activation_checkpointing.${name}`),
  ...['tensor_parallel.autotp_size', 'sequence_parallel_size', 'compile.deepcompile'],
];

const DTYPES = ['fp32', 'fp16', 'bf16', 'bfp16'];

export function readDeepspeed(text: string): TrainingSettings | undefined {
  const fields = fieldsOfJson(text);
  const isOwn = (name: string): boolean =>
    /^(zero_optimization\.|train_micro_batch_size_per_gpu$|train_batch_size$)/.test(name);
  if (!fields || ![...fields.keys()].some(isOwn)) return undefined;
  const given = [...fields]
    .filter(([, value]) => value !== 'auto')
    .map(([name, value]): [string, string] => [name, String(value)]);
  const { number, text: textOf, choice, isOn, notes } = createSettings(new Map(given));
  const zero = number('zero_optimization.stage') ?? 0;
  if (fields.get('zero_optimization.stage') === 'auto')
    notes.push('The file leaves the ZeRO stage to the trainer: the plan assumes 0.');
  const halves = ['bf16', 'bfloat16', 'fp16'].map((name) => fields.get(`${name}.enabled`));
  if (halves.includes(false) && !halves.some(Boolean))
    notes.push(
      'The file disables half precision: matrix multiplications in fp32 are much slower than this plan assumes.',
    );
  else if (!halves.some(Boolean))
    notes.push('The file does not enable `bf16` or `fp16`: the plan assumes that the trainer does.');
  const devices = ['optimizer', 'param'].map((what) =>
    choice(`zero_optimization.offload_${what}.device`, ['cpu', 'nvme']),
  );
  const microBatch = number('train_micro_batch_size_per_gpu');
  const [batch, accumulation] = [number('train_batch_size'), number('gradient_accumulation_steps')];
  if (microBatch === undefined && !(batch && accumulation))
    notes.push('The file leaves the micro-batch size to the trainer: the plan assumes 1.');
  if (batch === undefined && accumulation === undefined)
    notes.push('The file leaves the global batch size to the trainer: the plan assumes no gradient accumulation.');
  notes.push(
    'The trainer decides on activation checkpointing (`gradient_checkpointing`): unless another file sets it, the plan assumes `recompute: all`.',
  );
  if (devices.includes('nvme')) notes.push('The plan assumes offloading to host memory; offloading to NVMe is slower.');
  const unknown = NOT_MODELLED.filter(isOn).map((name) => `\`${name}\``);
  if (unknown.length > 0) notes.push(`These settings affect the result but are not modelled: ${unknown.join(', ')}.`);
  const isOffloaded = devices[0] !== undefined || isOn('zero_optimization.cpu_offload');
  const shard = number('zero_optimization.mics_shard_size') ?? 0;
  if ((number('zero_optimization.zero_hpz_partition_size') ?? 1) > 1)
    notes.push('A second copy of the weights in each node (`zero_hpz_partition_size`) is not modelled.');
  const division = definedOf({
    batch,
    microBatch,
    zero,
    shard: shard > 0 ? shard : undefined,
    optimizer: optimizerOf(textOf('optimizer.type'), notes),
    // The divided gradients of stage 3 become single precision for the update.
    gradients: zero === 3 || choice('data_types.grad_accum_dtype', DTYPES) === 'fp32' ? 'fp32' : 'bf16',
    messages: choice('communication_data_type', DTYPES) === 'fp32' ? 'fp32' : 'bf16',
    overlap:
      textOf('zero_optimization.overlap_comm') === undefined ? zero === 3 : isOn('zero_optimization.overlap_comm'),
    offload:
      devices[1] !== undefined && zero === 3
        ? 'all'
        : isOffloaded
          ? zero >= 2
            ? 'gradients'
            : 'optimizer'
          : undefined,
  });
  const dataParallel = batch && microBatch && accumulation ? batch / microBatch / accumulation : undefined;
  return {
    division,
    defaults: { recompute: 'all' },
    accumulation: batch === undefined ? (accumulation ?? 1) : accumulation,
    dataParallel,
    notes,
  };
}
