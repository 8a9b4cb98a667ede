/** The time of a training step of a divided language model, and what it consists of. */
import type { LanguageModel } from '../../api/language-model.ts';
import type { Among, Division, Gpu, GroupMessage } from '../../api/pretraining.ts';
import { blockMessages, passedOn } from './block-messages.ts';
import { blockTimes, headTime } from './block-times.ts';
import { type HeldWeights, heldWeights } from './held-weights.ts';
import { blocksOfParts } from './parts-of-model.ts';
import { type PipelineRun, runPipeline } from './run-pipeline.ts';

/** Differences below this share of a step come from rounding. */
const ROUNDING = 1e-9;
/** B that Adam in mixed precision reads and writes per weight. */
const UPDATED = 30;

/** s of the rank that finishes last. The parts add up to `total`. */
export interface StepTimesOfModel {
  readonly total: number;
  readonly computing: number;
  readonly tensor: number;
  readonly context: number;
  readonly expert: number;
  /** Sends between the ranks of a pipeline. */
  readonly pipeline: number;
  readonly bubble: number;
  /** Gradients and divided weights, where nothing is computed meanwhile. */
  readonly data: number;
}

export interface StepOfModel {
  readonly times: StepTimesOfModel;
  readonly run: PipelineRun;
  /** Of each rank of the pipeline, after its last micro-batch. */
  readonly closings: readonly Closing[];
}

/** s */
export interface Closing {
  /** Exchange of gradients during the last backward pass. */
  readonly hidden: number;
  /** The rest of it, and of the exchange of divided weights, while nothing is computed. */
  readonly exposed: number;
  /** By which kernels of the hidden messages delay computing. */
  readonly slowed: number;
  readonly update: number;
}

/** Times of messages on the network of the step. */
export interface MessageTimes {
  /** s of a collective while all groups run it. */
  timeOf(message: GroupMessage): number;
  /** Share of the time of messages among these ranks in which they need the links that gradients and divided weights need. */
  sharedWithData(among: Among): number;
}

/** s of one part of the model for one micro-batch, by what takes them. */
interface PartCosts {
  readonly forward: number;
  readonly backward: number;
  /** The parts of `forward` and `backward` in which gradients and divided weights can be sent. */
  readonly freeForward: number;
  readonly freeBackward: number;
  readonly weightGradients: number;
  readonly computing: number;
  readonly tensor: number;
  readonly context: number;
  readonly expert: number;
  /** Waiting for divided weights and their gradients. */
  readonly data: number;
}

const NOTHING: PartCosts = {
  forward: 0,
  backward: 0,
  freeForward: 0,
  freeBackward: 0,
  weightGradients: 0,
  computing: 0,
  tensor: 0,
  context: 0,
  expert: 0,
  data: 0,
};

const plus = (a: PartCosts, b: PartCosts, times = 1): PartCosts => ({
  forward: a.forward + times * b.forward,
  backward: a.backward + times * b.backward,
  freeForward: a.freeForward + times * b.freeForward,
  freeBackward: a.freeBackward + times * b.freeBackward,
  weightGradients: a.weightGradients + times * b.weightGradients,
  computing: a.computing + times * b.computing,
  tensor: a.tensor + times * b.tensor,
  context: a.context + times * b.context,
  expert: a.expert + times * b.expert,
  data: a.data + times * b.data,
});

export function stepOfModel(
  model: LanguageModel,
  division: Division,
  gpu: Gpu,
  messages: MessageTimes,
  runAll: typeof runPipeline = runPipeline,
): StepOfModel {
  const { timeOf } = messages;
  const { pipeline, batch, data, microBatch, zero } = division;
  const nMicroBatches = batch / data / microBatch;
  const parts = blocksOfParts(model, division);
  const held = heldWeights(model, division, parts);
  const blocks = model.blocks.map((_, group) =>
    blockCosts(model, group, division, gpu, messages, held[0].largestBlock),
  );
  const head = headTime(model, division, gpu);
  const costs = parts.map((counts, part) => {
    const own = counts.reduce((sum, count, group) => plus(sum, blocks[group], count), NOTHING);
    if (part < parts.length - 1) return own;
    return plus(own, {
      ...NOTHING,
      computing: head,
      forward: head / 3,
      backward: (2 * head) / 3,
      freeForward: head / 3,
      freeBackward: (2 * head) / 3,
      weightGradients: head / 3,
    });
  });
  const send = pipeline > 1 ? passedOn(model, division).reduce((sum, message) => sum + timeOf(message), 0) : 0;
  const run = runAll(division, nMicroBatches, costs, send);

  const ranks = run.ends.map((end, rank) => {
    const own = costs.filter((_, part) => part % pipeline === rank).reduce((sum, part) => plus(sum, part), NOTHING);
    const exchanged = zero === 3 ? NO_EXCHANGE : exchangeTime(held[rank], division, own, timeOf);
    const weights = held[rank].common + held[rank].experts;
    const update = (weights * UPDATED) / gpu.memoryRate / (zero > 0 ? data * division.context : 1);
    const slowed = gpu.messageShare * exchanged.beside;
    return { end: end + slowed + exchanged.exposed + update, own, ...exchanged, update, slowed };
  });
  const last = ranks.reduce((slowest, rank) => (rank.end > slowest.end ? rank : slowest));
  const place = ranks.indexOf(last);
  const sends = parts.reduce((sum, _, part) => {
    if (part % pipeline !== place) return sum;
    return sum + (part > 0 ? send : 0) + (part < parts.length - 1 ? send : 0);
  }, 0);
  const { computing, tensor, context, expert, data: gathering } = last.own;
  const times = {
    computing: nMicroBatches * computing + last.slowed + last.update,
    tensor: nMicroBatches * tensor,
    context: nMicroBatches * context,
    expert: nMicroBatches * expert,
    pipeline: nMicroBatches * sends,
    data: nMicroBatches * gathering + last.exposed,
  };
  const busy = Object.values(times).reduce((sum, time) => sum + time, 0);
  const bubble = last.end - busy > ROUNDING * last.end ? last.end - busy : 0;
  return { times: { total: last.end, ...times, bubble }, run, closings: ranks };
}

const NO_EXCHANGE = { hidden: 0, exposed: 0, beside: 0 } as const;

/**
 * s of one block for one micro-batch. Divided gradients are sent for each micro-batch, because no rank can add up all of them, and divided
 * weights are gathered, both beside another block: while it computes, or sends over other links.
 */
function blockCosts(
  model: LanguageModel,
  group: number,
  division: Division,
  gpu: Gpu,
  { timeOf, sharedWithData }: MessageTimes,
  weights: number,
): PartCosts {
  const blocks = model.blocks[group];
  const computed = blockTimes(model, blocks, division, gpu);
  const messages = blockMessages(model, blocks, division);
  const sumOf = (list: readonly GroupMessage[], among?: GroupMessage['among']): number =>
    list.reduce((sum, message) => sum + (!among || message.among === among ? timeOf(message) : 0), 0);
  const all = [...messages.forward, ...messages.backward];
  const { zero, weightBytes, sentGradientBytes, overlap } = division;
  const isExchanged = division.data * division.context > 1 && (zero >= 2 || overlap);
  const free = (list: readonly GroupMessage[]): number =>
    list.reduce((sum, message) => {
      const time = isExchanged ? timeOf(message) : 0;
      return time > 0 ? sum + time * (1 - sharedWithData(message.among)) : sum;
    }, 0);
  const freeForward = computed.forward + free(messages.forward);
  const freeBackward = computed.backward + free(messages.backward);
  const sent = division.data * division.context > 1 ? weights : 0;
  const gather =
    zero === 3 && sent > 0 ? timeOf({ collective: 'allGather', size: weightBytes * sent, among: 'data' }) : 0;
  const scatter =
    zero >= 2 && sent > 0 ? timeOf({ collective: 'reduceScatter', size: sentGradientBytes * sent, among: 'data' }) : 0;
  const wait = {
    forward: Math.max(0, gather - freeForward),
    backward: overlap ? Math.max(0, gather + scatter - freeBackward) : Math.max(0, gather - freeBackward) + scatter,
  };
  const slowed = {
    forward: gpu.messageShare * Math.min(gather, computed.forward),
    backward: gpu.messageShare * Math.min(overlap ? gather + scatter : gather, computed.backward),
  };
  return {
    forward: computed.forward + slowed.forward + sumOf(messages.forward) + wait.forward,
    backward: computed.backward + slowed.backward + sumOf(messages.backward) + wait.backward,
    freeForward,
    freeBackward,
    weightGradients: computed.weightGradients,
    computing: computed.forward + computed.backward + slowed.forward + slowed.backward,
    tensor: sumOf(all, 'tensor'),
    context: sumOf(all, 'context'),
    expert: sumOf(all, 'expert'),
    data: wait.forward + wait.backward,
  };
}

/** The exchange of gradients, and of divided weights after the update. `beside`: s of both during other work. */
function exchangeTime(
  { common, experts }: HeldWeights,
  { data, context, expert, zero, weightBytes, sentGradientBytes, overlap }: Division,
  own: PartCosts,
  timeOf: (message: GroupMessage) => number,
): Pick<Closing, 'hidden' | 'exposed'> & { readonly beside: number } {
  const exchange = (weights: number, among: 'data' | 'replicas'): readonly [number, number] => {
    const size = sentGradientBytes * weights;
    if (weights === 0 || data * context === (among === 'replicas' ? expert : 1)) return [0, 0];
    if (zero === 0) return [timeOf({ collective: 'allReduce', size, among }), 0];
    return [
      zero === 1 ? timeOf({ collective: 'reduceScatter', size, among }) : 0,
      timeOf({ collective: 'allGather', size: weightBytes * weights, among }),
    ];
  };
  const [sums, gathers] = [0, 1].map((i) => exchange(common, 'data')[i] + exchange(experts, 'replicas')[i]);
  if (!overlap) return { ...NO_EXCHANGE, exposed: sums + gathers };
  const hidden = Math.min(sums, own.freeBackward);
  const beside = hidden + Math.min(gathers, own.freeForward);
  return { hidden, exposed: sums - hidden + Math.max(0, gathers - own.freeForward), beside };
}
