/** Reads the `config.json` of a Hugging Face model as arguments of `transformer`, and names what these cannot express. */
import type { Arguments, TrainingSettings } from '../../../api/program.ts';
import { fieldsOfJson } from '../../../workloads/index.ts';
import {
  DEFAULTS,
  FEATURES,
  FIELDS,
  GATED,
  HARMLESS,
  LIKE_GPT2,
  OTHER_ARCHITECTURES,
  PLAIN,
  STRUCTURAL,
  TIED,
} from './config-fields.ts';

type Fields = ReadonlyMap<string, unknown>;

const quoted = (names: readonly string[]): string => [...new Set(names)].map((name) => `\`${name}\``).join(', ');

/** A list with one value per layer is a size if all values are equal. */
const uniform = (value: unknown): unknown => (Array.isArray(value) && new Set(value).size === 1 ? value[0] : value);

const sizeIn = (fields: Fields, name: keyof typeof FIELDS): number | undefined =>
  FIELDS[name]
    .map((field) => uniform(fields.get(field)))
    .find((value): value is number => typeof value === 'number' && value > 0);

function listIn(fields: Fields, name: string): readonly unknown[] | undefined {
  const value = fields.get(name);
  return Array.isArray(value) ? value : undefined;
}

export function readModelConfig(text: string): TrainingSettings | undefined {
  const all = fieldsOfJson(text);
  if (!all) return undefined;
  // Multimodal models have the language model in a field of its own.
  const prefix =
    ['text_config.', 'llm_config.', 'language_config.', 'thinker_config.text_config.'].find((start) =>
      [...all.keys()].some((name) => name.startsWith(start)),
    ) ?? '';
  const family = String(all.get(`${prefix}model_type`) ?? all.get('model_type') ?? '');
  const fields: Fields = new Map<string, unknown>([
    ...DEFAULTS.flatMap(([families, values]) => (families.test(family) ? Object.entries(values) : [])),
    ...[...all].flatMap(([name, value]) =>
      name.startsWith(prefix) ? [[name.slice(prefix.length), value] as const] : [],
    ),
  ]);
  const sizeOf = (name: keyof typeof FIELDS) => sizeIn(fields, name);
  const [layers, hidden, heads] = [sizeOf('layers'), sizeOf('hidden'), sizeOf('heads')];
  if (!hidden && !family) return undefined;

  const layerTypes = listIn(fields, 'layer_types')?.map(String);
  const otherLayers = layerTypes?.filter((type) => !/^((full|sliding|chunked)_)?attention$/.test(type)) ?? [];
  const present = [...fields]
    .filter(([, value]) => value !== false && value !== 0 && String(value) !== '')
    .map(([name]) => name)
    // Hybrid families also have models in which every layer is attention.
    .filter((name) => !(layerTypes && otherLayers.length === 0 && name.startsWith('mamba_')));
  for (const [pattern, what] of OTHER_ARCHITECTURES) {
    const found = present.find((name) => pattern.test(name));
    if (found) return { refusal: `the model has ${what} (\`${found}\`), which Syncline does not model`, notes: [] };
  }
  if (!layers && !family) return undefined;
  if (!hidden || !layers)
    return { refusal: `the file does not give \`${hidden ? FIELDS.layers[0] : FIELDS.hidden[0]}\``, notes: [] };
  if (!heads)
    return { refusal: 'the model has no `num_attention_heads`, and Syncline only models transformers', notes: [] };

  const hasVision = prefix !== '' || present.some((name) => /^(vision|audio)_config\./.test(name));
  const notes = hasVision ? ['Only the language model is read, not the vision or audio components.'] : [];
  const approximations =
    otherLayers.length > 0 ? [`layers of type ${quoted(otherLayers)} are treated as full attention`] : [];
  const isKnown = PLAIN.test(family) || GATED.test(family);
  // Fields do not show everything: JetMoE has the fields of Mixtral, but also experts in its attention.
  if (family === 'jetmoe') approximations.push('the mixture of attention experts is treated as ordinary attention');
  else if (!isKnown && family)
    notes.push(
      `The model type \`${family}\` is not known: the plan assumes standard layers. Compare the parameter count with your model.`,
    );
  const activation = String(fields.get('hidden_act') ?? fields.get('activation_function') ?? '');
  if (!isKnown && !/silu|swi/i.test(activation)) approximations.push('the MLP is assumed to be gated');
  const tied = fields.get('tie_word_embeddings') ?? all.get('tie_word_embeddings');
  if (!isKnown && tied === undefined)
    approximations.push('the output layer is assumed not to be tied to the embedding');
  // The first Qwen gives the size of both input matrices together.
  const inner = (sizeOf('inner') ?? hidden * (sizeOf('expansion') ?? 0)) / (family === 'qwen' ? 2 : 1) || undefined;
  const experts = expertsOf(fields, layers, inner, approximations);
  if (!inner && !PLAIN.test(family) && !(experts?.expertInner && !experts.denseLayers))
    approximations.push('the MLP size is assumed to be four times the hidden size');
  const isLatent = sizeOf('keyRank') !== undefined;
  const isSingleKey = fields.get('multi_query') === true && fields.get('new_decoder_architecture') !== true;
  const sizes = {
    layers,
    hidden,
    heads,
    keyHeads: isLatent ? undefined : isSingleKey ? 1 : sizeOf('keyHeads'),
    inner,
    vocabulary: sizeOf('vocabulary'),
    form: LIKE_GPT2.test(family) ? 'gpt' : 'llama',
    gated: !PLAIN.test(family),
    tied: (tied ?? TIED.test(family)) === true,
    headWidth: sizeOf('headWidth'),
    ...windowOf(fields, layers, layerTypes),
    ...(isLatent &&
      Object.fromEntries(
        (['keyRank', 'queryRank', 'rotaryWidth', 'valueWidth'] as const).map((name) => [name, sizeOf(name)]),
      )),
    ...experts,
  };

  for (const [pattern, sentence] of FEATURES) {
    const found = present.map((name) => name.split('.')[0]).find((name) => pattern.test(name));
    if (found) notes.push(`${sentence}: \`${found}\`.`);
  }
  const isRead = (name: string): boolean => {
    const value = uniform(fields.get(name));
    if (name === 'word_embed_proj_dim') return value === hidden;
    if (name === 'attn_type_list') return value === 1;
    if (name === 'v_head_dim') return isLatent || value === (sizes.headWidth ?? hidden / heads);
    if (name === 'q_lora_rank') return isLatent;
    if (name === 'vocab_size_per_layer_input') return !fields.get('hidden_size_per_layer_input');
    const isSize = Object.values(FIELDS).some((names: readonly string[]) => names.includes(name));
    return isSize && (!Array.isArray(value) || name === 'moe_layer_freq');
  };
  const unread = present
    .filter((name) => !isRead(name) && !/^(vision|audio)_/.test(name))
    .map((name) => name.split('.')[0])
    .filter((name) => !HARMLESS.test(name) && !FEATURES.some(([pattern]) => pattern.test(name)))
    .filter((name) => STRUCTURAL.test(name) || (!isKnown && typeof fields.get(name) !== 'string'));
  if (unread.length > 0) approximations.push(`these fields are not modelled: ${quoted(unread)}`);
  const given = Object.entries(sizes).filter(([, value]) => value !== undefined);
  return { sizes: Object.fromEntries(given) as Arguments, approximations, mostContext: sizeOf('positions'), notes };
}

function windowOf(fields: Fields, layers: number, layerTypes: readonly string[] | undefined) {
  const window = sizeIn(fields, 'window');
  const isUsed = fields.get('use_sliding_window');
  if (!window || isUsed === false) return undefined;
  const fullLayers = layerTypes
    ? layerTypes.slice(0, layers).filter((type) => type !== 'sliding_attention').length
    : isUsed
      ? Number(fields.get('max_window_layers') ?? 0)
      : Math.floor(layers / (sizeIn(fields, 'windowPeriod') ?? Infinity));
  return fullLayers < layers ? { window, fullLayers: fullLayers || undefined } : undefined;
}

function expertsOf(fields: Fields, layers: number, inner: number | undefined, approximations: string[]) {
  const sizeOf = (name: keyof typeof FIELDS) => sizeIn(fields, name);
  const expertsInTotal = sizeOf('expertsInTotal') ?? 0;
  if (expertsInTotal < 2 || fields.get('enable_moe_block') === false) return undefined;
  if (!sizeOf('experts')) approximations.push('the number of experts per token is assumed to be 2');
  const expertInner = sizeOf('expertInner') ?? inner;
  // In Gemma 4, the dense MLP remains next to the experts.
  const shared = fields.get('enable_moe_block') ? inner : (sizeOf('sharedExperts') ?? 0) * (expertInner ?? 0);
  const marked = (listIn(fields, 'mlp_layer_types') ?? listIn(fields, 'moe_layer_freq'))?.slice(0, layers);
  const withExperts = listIn(fields, 'moe_layers')?.length ?? Math.floor(layers / (sizeOf('expertStep') ?? 1));
  const denseLayers =
    marked?.filter((type) => type === 'dense' || type === 0).length ??
    (sizeOf('denseLayers') ?? 0) + (listIn(fields, 'mlp_only_layers')?.length ?? 0) + layers - withExperts;
  return {
    expertsInTotal,
    experts: sizeOf('experts') ?? 2,
    expertInner,
    sharedInner: sizeOf('sharedInner') ?? (shared || undefined),
    denseLayers: denseLayers || undefined,
  };
}
