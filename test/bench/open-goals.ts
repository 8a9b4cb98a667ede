/**
 * Goals that are not reached, by the name of their row, with the measured cost divided by the goal. They fail the
 * benchmark only if they get worse. `docs/evidence/speed.md` gives the causes.
 */
export const OPEN_GOALS: Readonly<Record<string, number>> = {
  '100 files of 200 lines: resident memory at rest': 1.03,
  'written-methods.syncline': 1.47,
  'results panel, opened again': 1.14,
  'a small file': 1.19,
  '32x32 torus, ring x ring': 1.49,
  '16x16 torus, synthesized': 1.48,
  '64x64 torus, halving and doubling': 1.32,
  'async momentum PCA, 1e7 steps': 2.15,
  'decentralized SGD, 64 workers': 1.39,
  'softmax regression, 16 workers': 1.94,
  'a search of 60 cheap runs': 1.23,
  'accelerated gossip, 1e7 edges': 1.77,
  'overhead per point, of 10,000': 1.27,
  'speedup of two workers, against two processes': 1.02,
  'quick run of examples/manifold-network.syncline': 1.18,
  'quick run of examples/multitree-paper.syncline': 1.28,
  'quick run of examples/neural-networks.syncline': 1.06,
  'MultiTree on 8x8, packets, 256 KiB': 1.18,
  'asyncMomentum, written in the language': 1.03,
  'report of 10,000 points': 1.13,
  'gradients of conv-conv-400-64-10, batch 32, double': 1.28,
  'gradients of 784-1000-640-10, batch 128, double': 1.5,
  'gradients of 784-1000-640-10, batch 128, single': 1.7,
  'step of dense 784-1000-640-10, batch 128': 1.6,
  'EF21 step, written loss, dense 11,055 x 68': 1.19,
  'fromTorch with DiLoCo, period 2': 1.02,
  'server, deadline, failures, ten times the workers': 2.18,
  'server, backup workers, ten times the steps': 1.67,
};
