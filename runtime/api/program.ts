/**
 * A training framework, such as Megatron-LM: how fast its kernels are, which communication overlaps with them, what it
 * keeps in memory, and how a plan translates to its flags. On the same GPUs, frameworks differ by a third in speed.
 */

import { completeKind, type Definition, type NoParams } from './definition.ts';
import type { Descriptor, Params, PlainValue, ValuesOf } from './descriptor.ts';
import type { LanguageModel } from './language-model.ts';
import type { FullDivision, Gpu, PipelineEnds } from './pretraining.ts';

/** The constants that determine the step time. */
export interface ProgramSpeed {
  /** Fraction of the peak FLOP/s that large matrix multiplications achieve. */
  readonly products: number;
  /** Fraction of the peak FLOP/s that fused attention achieves. */
  readonly attention: number;
  /** Speedup of the matrix multiplications of transformer layers in fp8. */
  readonly fp8: number;
  /** Memory traffic of the kernels between matrix multiplications, relative to unfused kernels. */
  readonly moved: number;
  /** Memory traffic of the loss, in B per logit. */
  readonly logitTraffic: number;
  /** Time in s to launch the kernels of one transformer layer, forward and backward. */
  readonly launch: number;
  /**
   * The time of a layer is the p-norm of its kernel time and launch time, with this p: 2 if they often wait for each
   * other, larger if they seldom do.
   */
  readonly launchNorm: number;
  /**
   * Relative increase of the launch time per doubling of the tensor-parallel size, because collectives wait for the
   * slowest process.
   */
  readonly waiting: number;
  /** Slowdown of the output layer if a rank's vocabulary size is not a multiple of 8; 1 if the vocabulary is padded. */
  readonly oddVocabulary: number;
  /** Expert hidden size at which its matrix multiplications reach half the speed of dense ones. */
  readonly narrowExpert: number;
  /** Additional launch time in s per layer and local expert. */
  readonly expertLaunch: number;
  /** Fraction of tensor-parallel communication that overlaps with matrix multiplications, with `tensorOverlap`. */
  readonly tensorHidden: number;
  /** Fraction of context-parallel communication that overlaps with attention. */
  readonly contextHidden: number;
  /** Fraction of the expert all-to-alls that overlaps with computation. */
  readonly expertHidden: number;
  /** Fraction of the sends of an interleaved pipeline that overlaps with computation. */
  readonly sendsHidden: number;
}

/** The constants that determine the memory use of a step. */
export interface ProgramMemory {
  /**
   * Activation bytes that a layer stores per token and hidden dimension: inputs of normalizations and matrix
   * multiplications, and masks.
   */
  readonly keptBetween: number;
  /**
   * Activation bytes per token and hidden dimension that every tensor-parallel rank stores unsharded, despite
   * `sequence`.
   */
  readonly keptGathered: number;
  /** Activation bytes that a layer stores per intermediate value of a gated MLP. */
  readonly keptGated: number;
  /** Activation bytes that a layer stores per value that is routed to an expert. */
  readonly keptRouted: number;
  /** Bytes per logit. */
  readonly keptLogit: number;
  /** Bytes per parameter for a second gradient buffer, in addition to the one that accumulates micro-batches. */
  readonly secondGradient: number;
  /** Bytes that the process needs in addition to its tensors: the CUDA context and communication buffers. */
  readonly reserve: number;
  /** Allocator fragmentation, as a fraction of the memory of activations and logits. */
  readonly reserveShare: number;
  /** Bytes in addition to `reserve` with `zero: 2` or `zero: 3`, for gradient buckets and prefetched weights. */
  readonly shardedReserve?: number;
  /** Bytes per updated parameter for temporary fp32 copies of bf16 gradients, while the optimizer runs on the GPU. */
  readonly updateCopy?: number;
}

/** The error of simulated step times against measurements that were not used for fitting. */
export interface StepComparison {
  /** The architectures of the GPUs on which the step times were measured. */
  readonly architectures: readonly string[];
  /** The precision of the matrix multiplications; both if absent. */
  readonly products?: FullDivision['products'];
  readonly hasExperts: boolean;
  readonly nSteps: number;
  /**
   * Number of sources of these steps from which the fit has seen nothing. With fewer than two, results use the range for
   * unmeasured cases if that is wider. If absent, `within` is used as it is.
   */
  readonly nSources?: number;
  /** Mean relative difference. */
  readonly error: number;
  /** Four of five steps differ by a factor of at most 1 + `within`. */
  readonly within: number;
}

/** How the loss is computed: from the logits of all tokens at once, in chunks of tokens, or inside the output layer. */
export type LossKernel = 'full' | 'chunked' | 'fused';

export interface ProgramBehavior extends ProgramSpeed, ProgramMemory {
  /** Default: `full`. */
  readonly loss?: LossKernel;
  /** Whether the experts are recomputed in the backward pass, also in layers that store their other activations. */
  readonly recomputeExperts?: boolean;
  /** Whether `products: fp8` also casts activations to fp8 before the all-gathers of sequence parallelism. */
  readonly gathersInFp8?: boolean;
  /** Defaults for the parallel layout. */
  readonly tensorOverlap: boolean;
  readonly ends: PipelineEnds;
  /** Whether `zero: 3` all-gathers weights from their fp32 master copy, so that ranks keep no other copy. */
  readonly gathersFromCopy: boolean;
  readonly comparisons: readonly StepComparison[];
}

/** The plan for which flags are written. */
export interface ProgramPlan {
  readonly model: LanguageModel;
  readonly division: FullDivision;
  readonly gpu: Gpu;
  /** Number of transformer layers in each pipeline stage. */
  readonly blocksOfParts: readonly number[];
  /** The name of the optimizer. Default: `adamw`. */
  readonly optimizerName?: string;
  readonly program?: Pick<ProgramBehavior, 'loss' | 'recomputeExperts'>;
}

export interface ProgramFlags {
  /** Each with its value: `--micro-batch-size 2`. */
  readonly flags: readonly string[];
  /** Environment variables; `null` for one that must not be set. */
  readonly variables: Readonly<Record<string, string | null>>;
  /** Assumptions of the plan that no flag expresses, in full sentences. */
  readonly notes: readonly string[];
}

export type Arguments = Readonly<Record<string, PlainValue>>;

/** The training settings found in a file. Different files provide different fields. */
export interface TrainingSettings {
  /** Arguments of the kind that takes the sizes of a model. */
  readonly sizes?: Arguments;
  /** How `sizes` differ from the real architecture, in clauses. With any, the model is marked as an approximation. */
  readonly approximations?: readonly string[];
  /** Why the file cannot be imported although its format is known, as a clause. */
  readonly refusal?: string;
  /** The name of the model, as the file writes it. */
  readonly modelName?: string;
  /** Sequence length in tokens. */
  readonly context?: number;
  /** The maximum sequence length of the model, if the file does not give the sequence length used. */
  readonly mostContext?: number;
  /** Arguments of the parallel layout. */
  readonly division?: Arguments;
  /** Arguments of the parallel layout that apply unless some file gives them in `division`. */
  readonly defaults?: Arguments;
  /** Arguments of the framework itself. */
  readonly programArgs?: Arguments;
  /** Number of replicas of the sharded state, each sharded across a subset of the data-parallel ranks. */
  readonly copies?: number;
  /** Gradient accumulation steps, which determine the global batch size or the micro-batch size if that is missing. */
  readonly accumulation?: number;
  readonly nRanks?: number;
  /** The data-parallel size, which determines the number of ranks if no file gives it. */
  readonly dataParallel?: number;
  readonly gpusPerNode?: number;
  /** The name of the GPU, as the file writes it. */
  readonly gpuName?: string;
  /** Total number of training tokens. */
  readonly tokens?: number;
  /** Number of training steps, if the file does not give `tokens`. */
  readonly steps?: number;
  /** A measured step time in s. */
  readonly stepTime?: number;
  /** The settings by their names in the framework, for `read` of a later file that replaces only some of them. */
  readonly written?: { readonly in: 'configuration' | 'flags'; readonly values: ReadonlyMap<string, string> };
  /** Settings that affect the result but are not modelled, and values that had to be assumed, in full sentences. */
  readonly notes: readonly string[];
}

export interface MemorySavers {
  /** Names of the parameters of the parallel layout that the framework offers. */
  readonly layout: readonly string[];
  /** Arguments of the framework itself. */
  readonly own?: Arguments;
}

export interface ProgramDescriptor<P extends Params = Params> extends Descriptor<P> {
  readonly category: 'program';
  /** `true` for the framework that is used if a parallel layout names none. */
  readonly isDefault?: true;
  /** Plain data, for this GPU. */
  behavior(values: ValuesOf<P>, gpu: Gpu): ProgramBehavior;
  /** What a hint may suggest if a step does not fit in memory. Default: any change of the layout except `offload`. */
  readonly memorySavers?: MemorySavers;
  /** Whether the framework supports a parallel layout. Flags are only written for supported layouts. */
  has?(division: FullDivision, model: LanguageModel, optimizer?: string): boolean;
  flags?(plan: ProgramPlan): ProgramFlags;
  /**
   * Reads a command line, a configuration or a log of the framework; `undefined` if the text is none of them.
   * `earlier` has the `written` values of a previous file, which apply unless the text replaces them.
   */
  read?(text: string, earlier?: ReadonlyMap<string, string>): TrainingSettings | undefined;
}

export function defineProgram<const P extends Params = NoParams>(
  descriptor: Definition<ProgramDescriptor<P>>,
): ProgramDescriptor {
  return completeKind('program', descriptor);
}
