/** Codes for training runs whose problem, optimizer, workers and network do not fit together. */
import type { DiagnosticDoc } from './diagnostic-doc.ts';

export const TRAINING_DIAGNOSTICS: readonly DiagnosticDoc[] = [
  {
    code: 'optimizer/group',
    severity: 'error or warning',
    when: 'the group of an invariant or equivariant kernel is not a known symmetry of the density (warning), or cannot act on iterates of this dimension (error).',
    why: 'Such a kernel makes the samples symmetric under the group, even if the density is not.',
    fix: 'Use one of the symmetries that the hint lists, or the plain kernel.',
    source:
      'P. Jaini, L. Holdijk, M. Welling: Learning Equivariant Energy Based Models with Equivariant SVGD. NeurIPS, 2021.',
  },
  {
    code: 'optimizer/features',
    severity: 'error or warning',
    when: 'there are fewer leverage-sampled random features than the kernel has degrees of freedom on the data (warning), or `epsilon` is so small that rounding errors decide the result (error).',
    why: 'Leverage sampling spreads the features over all degrees of freedom. With fewer features most of these are missed, and features drawn from the kernel alone can be better.',
    fix: 'Draw more features, or raise `epsilon`, which reduces the degrees of freedom.',
    source: 'F. Bach: On the Equivalence between Kernel Quadrature Rules and Random Feature Expansions. JMLR 18, 2017.',
  },
  {
    code: 'optimizer/network',
    severity: 'error',
    when:
      'the `train` line does not fit its optimizer: a gossip optimizer has no network; ' +
      'another optimizer has a network but no all-reduce; an optimizer that compresses ' +
      'messages has no workers; or per-edge values do not match the edges of the network.',
    why: 'Exchanging iterates with neighbours and summing gradients over all ranks are different methods.',
    fix: 'Add or remove the part of the line that the hint names.',
  },
  {
    code: 'optimizer/one-way',
    severity: 'warning',
    when: 'a gossip optimizer or `mix` runs on one-way links, and some worker sends to more workers than it receives from.',
    why:
      'Symmetric weights need a message in both directions of every link. The message ' +
      'against the direction of a link takes a detour, which costs time and bytes.',
    fix: 'Write push-sum with `push(v)`, which sends only along the links, or make the links bidirectional.',
  },
  {
    code: 'optimizer/aggregator',
    severity: 'error',
    when: 'an optimizer aggregates different coordinates in every step, but its aggregator is warm-started from its previous result.',
    why: 'The previous result refers to different coordinates.',
    fix: 'Let the aggregator start from scratch in every step, or choose another aggregator.',
  },
  {
    code: 'algorithm/replaced',
    severity: 'warning',
    when: 'the collective algorithm of a training run cannot run among the workers of a round, or cannot all-gather messages that are compressed or go to an aggregator.',
    why: 'Such messages cannot be summed in transit, and in-network reduction can only sum. Another algorithm runs instead; the column `chosen` names it.',
    fix: 'Name the algorithm that actually runs, or replace the one that the message names.',
  },
  {
    code: 'problem/data',
    severity: 'error',
    when: 'a data set lacks the labels that the problem needs: classes, exactly two classes, or real numbers.',
    why: 'The loss is not defined for other labels.',
    fix: 'Choose another data set or another problem.',
  },
  {
    code: 'problem/classes',
    severity: 'warning',
    when: 'all samples of a classifier have the same label.',
    why: 'Its loss is 0 and its accuracy 1 from the start, which says nothing about the training.',
    fix: 'Use data with several classes, or name another array or column with `label`.',
  },
  {
    code: 'train/memory',
    severity: 'warning',
    when: 'the parameters of all workers, the activations of a batch or the training samples need more memory than this machine has.',
    why: 'The run would fail immediately on this machine, but may succeed on a larger one.',
    fix: 'Use fewer workers, a smaller problem or fewer samples. `gradient` gives a small problem the message size of a large one.',
  },
  {
    code: 'problem/layers',
    severity: 'error',
    when: "the input size of a layer in a `network` differs from the output size of the previous layer, or the last layer's output size differs from the number of classes.",
    why: 'The layers cannot be connected.',
    fix: 'Change the sizes that the message names.',
  },
  {
    code: 'problem/students',
    severity: 'warning',
    when: 'a student network has fewer neurons than its teacher.',
    why: 'No choice of weights reproduces the teacher, so the error stays above zero.',
    fix: 'Use at least as many neurons as the teacher; with more, training succeeds more often.',
  },
  {
    code: 'problem/samples',
    severity: 'error',
    when: 'there are fewer samples than workers to split them among.',
    why: 'A worker without a sample has no gradient.',
    fix: 'Use more samples, fewer workers, or `split: shared`.',
  },
  {
    code: 'workers/barrier',
    severity: 'error',
    when: 'the barrier does not wait for all workers although the optimizer needs all of them, or asynchronous workers have no parameter server.',
    why: 'An optimizer that does its own aggregation would miss gradients, and an all-reduce has no rank that accepts gradients one by one.',
    fix: 'Remove `barrier`, or write `using parameterServer`.',
  },
  {
    code: 'workers/count',
    severity: 'error',
    when: 'the number of workers differs from the number of ranks of the network.',
    why: 'Every rank of the network is a worker.',
    fix: 'Use as many workers as the network has ranks.',
  },
  {
    code: 'workers/ignored',
    severity: 'error',
    when: 'workers have aggregators, attacks, compressors or delays, but the optimizer does not support them, or does its own aggregation or compression.',
    why: 'The settings would have no effect, and the results would be attributed to the wrong method.',
    fix: 'Remove the settings, or choose an optimizer that supports them.',
  },
  {
    code: 'workers/labels',
    severity: 'error',
    when: 'an attack changes labels that the problem does not have.',
    why: 'The attack would have no effect.',
    fix: 'Choose an attack on gradients, or a problem with labelled samples.',
  },
  {
    code: 'robust/weights',
    severity: 'warning',
    when: 'an `average` has unequal weights, but the aggregator of the workers has no weighted form.',
    why: 'All senders count equally. A weight of 0 still excludes a worker.',
    fix: 'Use `median`, `geometricMedian`, `centeredClipping` or `majority`, or remove the weights.',
  },
  {
    code: 'workers/too-few',
    severity: 'error',
    when: 'a robust aggregator is asked to tolerate, remove or select more workers than send in a step, round, group or neighborhood.',
    why: 'Its guarantee does not hold beyond the limit.',
    fix: 'Use the largest value that the hint names, or more workers.',
  },
  {
    code: 'train/no-effect',
    severity: 'warning',
    when: 'a setting of a training run has no effect at any point of the experiment, such as `overlap` with asynchronous workers, or `slowdown` without stragglers.',
    why: 'The results would look as if it had been simulated.',
    fix: 'Remove the setting, or add the one that the hint names.',
  },
  {
    code: 'workers/settings',
    severity: 'warning',
    when: 'corrupted workers have no attack, an attack has no corrupted worker, a biased compressor has no error feedback, or workers fail so often that they make almost no progress.',
    why: 'The fraction of corrupted workers is rounded down to whole workers. Without error feedback the part that a biased compressor drops is lost, and a run may not converge.',
    fix: 'Add the setting that the hint names.',
    source: 'S. U. Stich, J.-B. Cordonnier, M. Jaggi: Sparsified SGD with Memory. NeurIPS, 2018.',
  },
  {
    code: 'workers/site',
    severity: 'error',
    when: 'a worker is a site with many ranks, but has no language model or no parallel layout.',
    why: 'The step of a site is simulated as in a `pretrain` line, which needs a model, a parallel layout and a cluster.',
    fix: 'Write all three: `workers(8, gradient: llama3_8b, site: h100(nodes: 8), division: parallel(zero: 3))`.',
  },
  {
    code: 'robust/breakdown',
    severity: 'warning',
    when: 'the fraction of corrupted workers reaches the breakdown point of the aggregator.',
    why: 'At or above this fraction, corrupted workers can move the aggregate anywhere: one worker is enough for a mean, half of them for a median.',
    fix: 'Use an aggregator with a higher breakdown point, or fewer corrupted workers.',
    source: 'P. J. Huber: Robust Statistics. Wiley, 1981.',
  },
];
