/** Reads a TOML file of torchtitan, its flags, or its log. */
import { parse, TomlError } from 'smol-toml';
import type { Arguments, TrainingSettings } from '../../../api/program.ts';
import { type Flags, flagsInText, readScript } from '../shared/command-line.ts';
import { gpusOfLauncher } from '../shared/launcher.ts';
import {
  createSettings,
  definedOf,
  lastRunOf,
  listOf,
  optimizerOf,
  plainLog,
  type Settings,
  typicalOf,
  unmodelledOf,
  withNotes,
} from '../shared/settings.ts';

type Format = 'toml' | 'flags' | 'log';

/** Settings that change the time or the memory of a step, and are not modelled. */
const NOT_MODELLED = [
  ...[
    'parallelism.disable_loss_parallel',
    'parallelism.pipeline_parallel_schedule_csv',
    'parallelism.module_fqns_per_model_part',
  ],
  ...['parallelism.pipeline_parallel_layers_per_stage', 'optimizer.early_step_in_backward', 'fault_tolerance.enable'],
  ...['debug.deterministic', 'training.deterministic', 'quantize.linear.float8.emulate', 'job.custom_config_module'],
];
/** The same for settings of which some values are modelled. */
const MODELLED_VALUES: Readonly<Record<string, RegExp>> = {
  'parallelism.expert_parallel_comm_backend': /^standard$/,
  'parallelism.pipeline_parallel_schedule': /1f1b|gpipe|loopedbfs|zerobubble|dualpipe/i,
  'optimizer.implementation': /^(fused|foreach)$/,
  'model.converters': /^((quantize\.linear\.)?(float8|mx)[, ]?)+$|^(true|false)$/i,
};
/** Names of older versions. */
const FORMER: Readonly<Record<string, string>> = {
  'training.batch_size': 'training.local_batch_size',
  'training.compile': 'compile.enable',
  'float8.enable_float8_linear': 'model.converters',
  'float8.enable_fsdp_float8_all_gather': 'quantize.linear.float8.enable_fsdp_float8_all_gather',
};

/** The values of settings that a TOML file omits. Flags and logs do not show whether a file has set them. */
const DEFAULTS = Object.entries({
  'training.seq_len': '2048',
  'activation_checkpoint.mode': 'selective',
  'activation_checkpoint.selective_ac_option': '2',
  'compile.enable': 'false',
});

const STEP = /(?<!validate )step: +\d+ .*\b[tw]ps: +([\d,]+)/g;
const MESH = /device mesh with/g;

const DTYPES = ['bfloat16', 'float32'];

const OWN = /--(model\.flavor|(training|experimental|parallelism)\.[\w-]+|job\.config[-_]file)/;
/** For the arguments of a layout, the settings that determine them. */
const SET_BY: Readonly<Record<string, RegExp>> = {
  tensor: /\.tensor_parallel_degree/,
  pipeline: /pipeline_parallel_degree/,
  context: /context_parallel_degree/,
  expert: /expert_parallel_degree/,
  microBatch: /local_batch_size|pipeline_parallel_degree/,
  zero: /pipeline_parallel_degree|reshard/,
  interleaved: /pipeline_parallel_schedule/,
  recompute: /activation_checkpoint\.mode/,
};

export function readTorchtitan(source: string, earlier: Flags = new Map()): TrainingSettings | undefined {
  const { text, notes } = lastRunOf(plainLog(source).replace(/^\uFEFF/, ''), MESH, STEP);
  const rates = [...text.matchAll(STEP)].map(([, rate]) => Number(rate.replaceAll(',', '')));
  if (rates.length > 0 || text.search(MESH) >= 0) {
    const given = new Map([...earlier, ...settingsOfLog(text), ...meshOfLog(text, earlier), ...flagsInText(text)]);
    return withNotes(settingsOf(given, 'log', rates, /capacity: (.+?) with [\d.]+ ?GiB/.exec(text)?.[1]), notes);
  }
  if (/^\s*(\[ *(model|training|parallelism) *\]|(model|training|parallelism)(\.\w+)? += )/m.test(text)) {
    try {
      return settingsOf(new Map([...earlier, ...entriesOf(parse(text))]), 'toml');
    } catch (error) {
      if (!(error instanceof TomlError)) throw error;
      if (!OWN.test(text)) return { refusal: `line ${error.line} is not valid TOML`, notes: [] };
    }
  }
  return readScript(text, OWN, (flags) => settingsOf(new Map([...earlier, ...flags]), 'flags'));
}

/** `rates`: tokens per second of one rank, for each step in a log. */
function settingsOf(
  given: Flags,
  format: Format,
  rates: readonly number[] = [],
  gpuName?: string,
): TrainingSettings | undefined {
  const named = [...given].map(([written, value]): [string, string] => {
    const name = written.replace('.no_', '.');
    return [
      FORMER[name] ?? name.replace(/^(training|experimental)\.(?=\w*parallel)/, 'parallelism.'),
      name === written ? value : 'false',
    ];
  });
  const isOwn = named.some(([name]) =>
    /^(model\.flavor|training\.(seq_len|local_batch_size)|parallelism\.\w+_degree|job\.config_file)$/.test(name),
  );
  if (!isOwn && rates.length === 0) return undefined;
  const values = new Map([...(format === 'toml' ? DEFAULTS : []), ...named]);
  const settings = createSettings(values);
  const { number, notes } = settings;
  const degree = (name: string): number => number(`parallelism.${name}_degree`) ?? 1;
  const sharded = number('parallelism.data_parallel_shard_degree') ?? -1;
  const others = ['data_parallel_replicate', 'tensor_parallel', 'pipeline_parallel', 'context_parallel'];
  const launched = gpusOfLauncher(given, notes);
  const nRanks = sharded > 0 ? others.reduce((ranks, name) => ranks * degree(name), sharded) : launched.nRanks;
  const division = divisionOf(settings, format);
  const isSet = (name: string): boolean => !(name in SET_BY) || named.some(([setting]) => SET_BY[name].test(setting));
  if (format === 'flags')
    notes.push(
      "Flags override a TOML file. Settings that none of the imported files gives have torchtitan's defaults.",
    );
  const context = number('training.seq_len');
  const [local, rate] = [number('training.local_batch_size'), typicalOf(rates, notes)];
  const tokens = Number(division.batch) * (context ?? 0);
  if (rate && !(tokens && nRanks))
    notes.push(
      'The log lacks its first lines, which give the batch size and the number of ranks, so step times cannot be computed.',
    );
  return {
    modelName:
      settings.text('model.flavor') && `${settings.text('model.name') ?? 'llama3'}-${settings.text('model.flavor')}`,
    context,
    division: Object.fromEntries(Object.entries(division).filter(([name]) => isSet(name))),
    defaults: Object.fromEntries(Object.entries(division).filter(([name]) => !isSet(name))),
    steps: number('training.steps'),
    gpusPerNode: launched.gpusPerNode,
    accumulation: 'batch' in division || local === undefined ? undefined : local / Number(division.microBatch),
    nRanks,
    copies: number('parallelism.data_parallel_replicate_degree'),
    gpuName: gpuName ?? launched.gpuName,
    // The log has the tokens per second of one rank.
    stepTime: rate && tokens && nRanks ? tokens / nRanks / rate : undefined,
    written: format === 'log' ? undefined : { in: format === 'toml' ? 'configuration' : 'flags', values },
    notes,
  };
}

function divisionOf(settings: Settings, format: Format): Arguments {
  const { number, text, choice, isOn, notes } = settings;
  const degree = (name: string): number => number(`parallelism.${name}_degree`) ?? 1;
  const [tensor, pipeline, context] = ['tensor_parallel', 'pipeline_parallel', 'context_parallel'].map(degree);
  const schedule = text('parallelism.pipeline_parallel_schedule') ?? '1F1B';
  const givenMode = choice('activation_checkpoint.mode', ['none', 'selective', 'full', 'memory_budget']);
  const mode = givenMode ?? (format === 'toml' ? 'selective' : 'none');
  const chosen = text('activation_checkpoint.selective_ac_option')?.toLowerCase();
  const option = chosen ?? 'op';
  if (mode === 'selective' && !chosen)
    notes.push('The kind of selective checkpointing is not known: the plan assumes `recompute: operators`.');
  if (format === 'flags' && !givenMode)
    notes.push('Unless a TOML file sets activation checkpointing, the plan assumes none.');
  if (choice('training.mixed_precision_param', DTYPES) === 'float32')
    notes.push('Matrix multiplications in fp32 (`mixed_precision_param`) are much slower than this plan assumes.');
  const everyNth = mode === 'selective' && option !== 'op';
  if (everyNth && option !== '1')
    notes.push(
      `One in every ${option} layers is recomputed: set \`recomputeBlocks\` to the number of recomputed layers per pipeline stage.`,
    );
  if (mode === 'memory_budget')
    notes.push('A memory budget for activations is not modelled: the plan assumes `recompute: operators`.');
  if (!isOn('compile.enable') && (format !== 'flags' || text('compile.enable')))
    notes.push('Without `compile.enable`, measured steps took about a sixth longer than this plan predicts.');
  else if (text('compile.components')?.includes('model') === false)
    notes.push('Without `model` in `compile.components`, steps take about a sixth longer than this plan predicts.');
  const unknown = unmodelledOf(settings, NOT_MODELLED, MODELLED_VALUES);
  if (unknown.length > 0) notes.push(`These settings affect the result but are not modelled: ${listOf(unknown)}.`);
  const isFp8 = /float8|mx|true/i.test(text('model.converters') ?? '');
  const isHalf = choice('training.dtype', DTYPES) === 'bfloat16';
  const batch = number('training.global_batch_size') ?? 0;
  const keeps =
    pipeline === 1 && choice('parallelism.fsdp_reshard_after_forward', ['default', 'always', 'never']) === 'never';
  return definedOf({
    tensor,
    pipeline,
    context,
    expert: degree('expert_parallel'),
    expertTensor:
      degree('expert_parallel') > 1 || (format !== 'log' && text('parallelism.expert_tensor_parallel_degree'))
        ? degree('expert_tensor_parallel')
        : undefined,
    batch: batch > 0 ? batch : undefined,
    microBatch:
      pipeline > 1
        ? (number('parallelism.pipeline_parallel_microbatch_size') ?? 1)
        : (number('training.local_batch_size') ?? 8),
    zero: pipeline > 1 ? 1 : keeps ? 2 : 3,
    interleaved: pipeline > 1 && /interleaved|looped|zbv|dualpipe/i.test(schedule) ? 2 : 1,
    order:
      pipeline === 1
        ? undefined
        : /zerobubble|dualpipe/i.test(schedule)
          ? 'zeroBubble'
          : /gpipe|bfs/i.test(schedule)
            ? 'allForwardFirst'
            : undefined,
    recompute: mode === 'none' ? 'none' : mode === 'full' || everyNth ? 'all' : 'operators',
    tensorOverlap: isOn('parallelism.enable_async_tensor_parallel') || undefined,
    products: isFp8 ? 'fp8' : undefined,
    weights: isFp8 && isOn('quantize.linear.float8.enable_fsdp_float8_all_gather') ? 'fp8' : undefined,
    offload: isOn('training.enable_cpu_offload') ? (pipeline > 1 || keeps ? 'optimizer' : 'all') : undefined,
    ...(isHalf && { gradients: 'bf16', messages: 'fp32', adam: 'bf16', masterWeights: false }),
    ...(choice('training.mixed_precision_reduce', DTYPES) === 'bfloat16' && { messages: 'bf16' }),
    optimizer: optimizerOf(text('optimizer.name'), notes),
  });
}

/** The values of a TOML table as text, by their dotted names. */
const entriesOf = (table: object, path = ''): (readonly [string, string])[] =>
  Object.entries(table).flatMap(([key, value]) =>
    typeof value === 'object' && !Array.isArray(value)
      ? entriesOf(value, `${path}${key}.`)
      : [[path + key, String(value)] as const],
  );

const MESHES: Readonly<Record<string, string>> = {
  pp: 'pipeline_parallel',
  dp_replicate: 'data_parallel_replicate',
  dp_shard: 'data_parallel_shard',
  dp: 'data_parallel_shard',
  cp: 'context_parallel',
  tp: 'tensor_parallel',
  ep: 'expert_parallel',
  etp: 'expert_tensor_parallel',
};

/** What the first lines of a log say, under the names of the settings. */
function* settingsOfLog(text: string): Generator<readonly [string, string]> {
  const said: Readonly<Record<string, RegExp>> = {
    'model.name': /Building (\w+) [\w.-]+? ?with (?:\w*(?:Args|Config)|\{)/,
    'model.flavor': /Building \w+ ([\w.-]+?) ?with (?:\w*(?:Args|Config)|\{)/,
    'training.steps': /total steps (\d+)/,
    'training.local_batch_size': /local batch size (\d+)/,
    'training.global_batch_size': /global batch size (\d+)/,
    'training.seq_len': /sequence length (\d+)/,
    'activation_checkpoint.mode': /Applied (\w+) activation checkpointing/,
    'training.enable_cpu_offload': /Applied (CPU) Offloading/,
    'debug.deterministic': /(Deterministic) algorithm enabled/,
    'compile.enable': /(Compiling) each TransformerBlock/,
    'model.converters': /(Float8) (?:tensorwise scaled )?training active/,
    'parallelism.enable_async_tensor_parallel': /(Async) (?:Tensor Parallelism|TP is enabled)/,
    'parallelism.pipeline_parallel_schedule': /Using pipeline schedule (\w+)/,
  };
  for (const [name, pattern] of Object.entries(said)) {
    const value = pattern.exec(text)?.[1];
    if (value) yield [name, value];
  }
  // A log with its whole start mentions these if they are on, whatever other files say.
  if (text.search(MESH) < 0 || !said['training.global_batch_size'].test(text)) return;
  if (!/float8|fp8|\bmx/i.test(text)) yield ['model.converters', 'false'];
  if (!/compil/i.test(text)) yield ['compile.enable', 'false'];
  if (!/activation checkpointing|budget/i.test(text)) yield ['activation_checkpoint.mode', 'none'];
}

/** The degrees of parallelism in a log, under the names of the settings. */
function meshOfLog(text: string, earlier: Flags): readonly (readonly [string, string])[] {
  const [, names, sizes] = /device mesh with \[(.*?)\], \[(.*?)\]/.exec(text) ?? [];
  const listed = (names?.match(/\w+/g) ?? []).map((name, i) => [name, sizes.split(',')[i].trim()]);
  const written = [...(/device mesh with parallelism: (.*)/.exec(text)?.[1] ?? '').matchAll(/(\w+)=(\d+)/g)].map(
    (found) => found.slice(1),
  );
  // A list omits dimensions of size 1.
  const omitted = names === undefined ? [] : ['pp', 'dp_replicate', 'dp_shard', 'cp', 'tp'].map((name) => [name, '1']);
  const mesh = new Map([...omitted, ...listed, ...written].map(([name, size]) => [name, Number(size)]));
  const sizeOf = (name: string): number => mesh.get(name) ?? 1;
  // Up to version 0.2.0, experts split the sharding dimension in two, and also span the context and tensor dimensions.
  if (mesh.has('dp_shard_mod_ep')) {
    const expertTensor = Number(earlier.get('parallelism.expert_tensor_parallel_degree')) || 1;
    mesh.set('dp_shard', sizeOf('dp_shard_mod_ep') * sizeOf('dp_shard_in_ep'));
    mesh.set('ep', (sizeOf('dp_shard_in_ep') * sizeOf('cp') * sizeOf('tp')) / expertTensor);
  }
  return [...mesh].flatMap(([name, size]) => (MESHES[name] ? [[`parallelism.${MESHES[name]}_degree`, `${size}`]] : []));
}
