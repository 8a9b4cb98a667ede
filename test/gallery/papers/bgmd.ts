/** Block-coordinate geometric median descent: the paper's claims and our results. */
import { estimate, exact, inPercent, link, meanOf, percent, points } from '../format.ts';
import { confirmedBy, holdsIf, notAtOurSize, type Paper, refutedBy, type ValuesAt } from '../paper.ts';

const remaining = (at: ValuesAt, rule: string): string =>
  exact(inPercent(at('breakdown', 'remaining', { rule, share: 0.45 })), 1);

const steps = (at: ValuesAt, column: string, block: number): string =>
  [0, 0.2, 0.4].map((share) => exact(at('rate', column, { share, block, lr: 0.25 }), 0)).join(', ');

export const bgmd: Paper = {
  method: 'Block-coordinate geometric median descent',
  example: 'bgmd',
  venue: 'AISTATS 2022',
  purpose: 'surviving corrupted workers',
  templates: ['bgmd'],
  rule: { source: "authors' program", detail: 'with `memory: own`' },
  quoted: {
    survival: ['wallClock', 'steps'],
    breakdown: ['remaining'],
    decoy: ['remaining'],
    rate: ['steps', 'tuned'],
    'papers/robust-digits:medians': ['testAccuracy', 'lead'],
    'papers/robust:attacks': ['score'],
    'papers/robust-cost:cost': ['aggregationFlops', 'testAccuracy'],
  },
  figure: { experiment: 'survival' },
  setting: `${link('A CNN of 54,000 weights', 'papers/robust')} on 8,000 Fashion-MNIST images, 300 steps; 5 seeds. Bit flips send -5 g, as in the authors' stored settings. Paper: 1.12 million weights, 60,000 images, -100 g. The figure has a softmax regression; breakdown and rates have a quadratic in 50 dimensions and -100 g.`,
  claims(at) {
    const accuracy = (rule: string, kind = 'additive'): readonly number[] =>
      at('papers/robust:attacks', 'score', { kind, rule });
    const flops = (rule: string): readonly number[] => at('papers/robust-cost:cost', 'aggregationFlops', { rule });
    const saving = flops('fullMedian').map((value, seed) => value / flops('blockMedian')[seed]);
    const micros = (rule: string): string =>
      estimate(
        at('survival', 'wallClock', { rule }).map((time) => 1e6 * time),
        0,
      );
    const lead = (kind: string): string =>
      points(at('papers/robust-digits:medians', 'lead', { kind, method: 'coordinates' }));
    return [
      {
        claim: 'Training survives 40 % corrupted workers, where SGD fails.',
        isMain: true,
        source: 'poster',
        paper: 'accuracy 88.3 % under noise, 85.7 % under bit flips',
        ours: `${percent(accuracy('perWorker20'))} and ${percent(accuracy('perWorker', 'bitFlip(5)'))}, with a memory per worker`,
        experiments: ['papers/robust:attacks'],
        verdict: confirmedBy(
          'reached < 0.2 significantly where rule == plain',
          'reached > 0.65 significantly where rule == perWorker or rule == perWorker20',
        ),
      },
      {
        claim: 'The printed rule, with one memory, is robust too.',
        source: 'poster',
        paper: 'theorem',
        ours: `${percent(accuracy('published20'))} under noise; on the quadratic, it fails at 5 % bit flips`,
        experiments: ['papers/robust:attacks', 'breakdown'],
        verdict: refutedBy(
          'mean(remaining) > 0.1 where share > 50% or rule == meanMemory',
          'reached < 0.2 significantly where rule == published20',
        ),
      },
      {
        claim: 'Blocks are at least as accurate as the full median.',
        source: 'poster',
        paper: 'full median: 83.9 and 85.6 %',
        ours: `full median: ${percent(accuracy('full'))} and ${percent(accuracy('full', 'bitFlip(5)'))}`,
        experiments: ['papers/robust:attacks'],
        verdict: holdsIf(meanOf(accuracy('perWorker20')) >= meanOf(accuracy('full'))),
      },
      {
        claim: 'A step is much cheaper than with the full median.',
        source: 'abstract',
        paper: 'blocks of 10 %',
        ours: `${estimate(saving, 1)} times fewer operations under bit flips (200 steps, 3 seeds)`,
        experiments: ['papers/robust-cost:cost'],
        verdict: confirmedBy('saving > 3 and saving < 10 where rule == blockMedian'),
      },
      {
        claim: 'Blocks beat the coordinate-wise median in time, on an easy task.',
        source: 'control',
        ours: `${micros('blockMedian')} µs against ${micros('coordinateMedian')} µs; full median: ${micros('fullMedian')} µs`,
        experiments: ['survival'],
        verdict: notAtOurSize('wallClock[rule: coordinateMedian] < wallClock[rule: blockMedian] significantly'),
      },
      {
        claim: 'They are more accurate than the coordinate-wise median under bit flips.',
        source: 'poster',
        paper: 'from its accuracies, we derive 3.3 percentage points',
        ours: `by ${lead('bitFlip(5)')} on digits`,
        experiments: ['papers/robust-digits:medians'],
        verdict: confirmedBy('lead > 0 significantly where method == "coordinates" and kind == bitFlip(5)'),
      },
      {
        claim: 'They are far more accurate than it under noise.',
        source: 'poster',
        paper: 'from its accuracies, we derive 47 percentage points',
        ours: `by ${lead('additive')} on digits`,
        experiments: ['papers/robust-digits:medians'],
        verdict: notAtOurSize('lead < 0.05 significantly where method == "coordinates" and kind == additive'),
      },
      {
        claim: 'Under bit flips, the breakdown point is one half, with a robust memory.',
        source: 'abstract',
        paper: 'theorem',
        ours: `remaining loss at 45 % corruption (threshold: 10 %), by memory: own ${remaining(at, 'ownMemory')} %, median ${remaining(at, 'medianMemory')} %; full median ${remaining(at, 'noBlocks')} %`,
        experiments: ['breakdown'],
        verdict: confirmedBy('mean(remaining) < 0.1 where share < 50% and rule != meanMemory and rule != noMemory'),
      },
      {
        claim: 'It converges under any attack of less than half of the workers.',
        source: 'poster',
        paper: 'theorem',
        ours: `one worker of 20 chooses the block, and ${exact(inPercent(at('decoy', 'remaining', { rule: 'ownMemory' })), 0)} % of the loss remains with every memory`,
        experiments: ['decoy'],
        verdict: refutedBy('distance == sqrt(45) within 0.1% where rule != noBlocks'),
      },
      {
        claim: "It converges like the full median, at the theorem's step size.",
        source: 'abstract',
        paper: 'the same order',
        ours: `${steps(at, 'steps', 0.1)} steps against ${steps(at, 'steps', 1)}, at 0, 20, 40 % corruption`,
        experiments: ['rate'],
        verdict: confirmedBy('steps[block: 10%] < 2 * steps[block: 100%] where lr == 0.25'),
      },
    ];
  },
  notes: (at) => [
    `Without a memory, ${remaining(at, 'noMemory')} % of the loss remains at 45 % corruption, against the threshold of 10 %. It is reliably below the threshold only up to 40 %.`,
    `With tuned step sizes, which the theorem does not cover, blocks need ${steps(at, 'tuned', 0.1)} steps, and the full median ${steps(at, 'tuned', 1)}.`,
  ],
  limits: [
    "The authors' program has a memory per worker (`memory: own`). On the small model, it is also robust to wrong labels, and the printed rule is not.",
    'On the small model, blocks save nothing under noise.',
    'Not tested: bit flips of -100 g and wrong labels on the CNN, times on a GPU, CIFAR-10, and attacks on pixels.',
    "Blocks are the largest columns, as in the authors' program; the paper samples them by their norms. With `selection: sampled`, the loss in `decoy` stalls too, or grows.",
  ],
  checks:
    "`test/torch/papers/check_bgmd.py` repeats the small experiments in NumPy; steps, losses and accuracies agree within four standard errors. The stalled loss and the coordinate-wise median's time equal closed forms within 0.1 %.",
};
