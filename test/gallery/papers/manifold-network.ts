/** Non-gradient manifold networks: the paper's claims and our results. */
import { estimate, exact, inPercent, link, meanOf, percent } from '../format.ts';
import { confirmedBy, holdsIf, notAtOurSize, type Paper } from '../paper.ts';

export const manifoldNetwork: Paper = {
  method: 'Non-gradient manifold networks',
  example: 'manifold-network',
  venue: 'TPAMI 2023',
  purpose: 'closed-form training',
  templates: ['manifold-network'],
  rule: { source: "authors' program", detail: 'with [changes](../reference/optimizer/manifoldNetwork.md)' },
  quoted: {
    work: ['testAccuracy', 'steps'],
    withoutHiddenLayers: ['testAccuracy'],
    'papers/manifold-tuning:iterations': ['steps'],
    'papers/manifold:formulas': ['testAccuracy'],
    'papers/manifold:batches': ['testAccuracy'],
  },
  figure: { experiment: 'work', chart: 1 },
  setting: `800 digits of 7 x 7 pixels, with ${link('equally tuned methods', 'papers/manifold-tuning')}; 5 or 8 seeds. Without tuning: ${link('two hidden layers', 'papers/manifold')} on 8,000 MNIST images of 14 x 14 pixels; 5 seeds.`,
  claims(at) {
    const accuracy = (task: string, rule: string): readonly number[] =>
      at('papers/manifold:formulas', 'testAccuracy', { task, rule });
    const closedForm = accuracy('twoLayers', 'formulas');
    const adam = at('papers/manifold:batches', 'testAccuracy');
    const after = (method: string, budget: number): string => percent(at('work', 'testAccuracy', { method, budget }));
    const steps = (method: string): readonly number[] => at('papers/manifold-tuning:iterations', 'steps', { method });
    const lastLayer = (kind: string): string =>
      exact(inPercent(at('withoutHiddenLayers', 'testAccuracy', { task: 'linear', kind })), 0);
    return [
      {
        claim: 'Closed-form layers learn in a few iterations.',
        isMain: true,
        source: 'abstract',
        paper: 'a few iterations',
        ours: `${exact(steps('manifold network'), 0)} for an accuracy of 75 %; on MNIST, ${percent(closedForm)} after three`,
        experiments: ['papers/manifold-tuning:iterations', 'papers/manifold:formulas'],
        verdict: confirmedBy(
          'steps[method: "manifold network"] <= 5',
          'testAccuracy[task: twoLayers, rule: formulas] > 0.8 significantly',
        ),
      },
      {
        claim: 'Gradient descent needs thousands.',
        source: 'abstract',
        paper: 'thousands',
        ours: `${estimate(steps('gradient descent'), 0)} full-batch steps for 75 %`,
        experiments: ['papers/manifold-tuning:iterations'],
        verdict: notAtOurSize('steps[method: "gradient descent"] < 1_000 significantly'),
      },
      {
        claim: 'It learns sooner than mini-batch Adam, at equal work.',
        source: 'control',
        ours: `${after('manifold network', 41e6)} against ${after('mini-batch Adam', 41e6)}, at the operations of one iteration`,
        experiments: ['work'],
        verdict: confirmedBy('lead > 0 significantly where rule == batchAdam and budget < 100 MFLOPs'),
      },
      {
        claim: 'It stays clearly ahead of both baselines, at equal work.',
        source: 'control',
        ours: `four iterations: ${after('manifold network', 164e6)}; Adam: ${after('mini-batch Adam', 164e6)}; ridge regression: ${after('ridge regression', 164e6)}, with under 2 % of the operations`,
        experiments: ['work'],
        verdict: notAtOurSize(
          'abs(lead) < 0.05 where rule == batchAdam and budget > 100 MFLOPs',
          'abs(lead) < 0.03 where rule == regression',
        ),
      },
      {
        claim: 'The decision layer on the Stiefel manifold fits the data and labels.',
        source: 'abstract',
        paper: 'closed form',
        ours: `accuracy above 99 % on Gaussian blobs; on digits, ${lastLayer('manifold')} % against ${lastLayer('ridge')} % for ridge regression (one seed, default regularization)`,
        experiments: ['withoutHiddenLayers'],
        verdict: confirmedBy('testAccuracy > 0.99 where task == flat'),
      },
      {
        claim: 'On MNIST, it is more accurate than our baselines.',
        source: 'control',
        ours: `ridge regression: ${percent(accuracy('linear', 'ridge'))}; three epochs of mini-batch Adam: ${percent(adam)}`,
        experiments: ['papers/manifold:formulas', 'papers/manifold:batches'],
        verdict: holdsIf(meanOf(closedForm) > meanOf(adam)),
      },
    ];
  },
  limits: [
    "The paper's tables were not available, and the baselines are ours. The faces and waveforms of the authors' program are not tested.",
    "[The reference](../reference/optimizer/manifoldNetwork.md) lists where the authors' program differs from ours.",
    'Operations are counted by formulas in the example. One percentage point is two of the 200 test digits.',
    'Each method of the figure has the best of 16 settings. Adam trains the same sigmoid network; its rate and batch size are tuned together, at the middle budget only. Gradient descent has the best of five rates.',
  ],
  checks:
    '`test/torch/papers/check_manifold_network.py` trains the four methods on the digits in NumPy. Ridge regression agrees exactly, and the others within four standard errors.',
};
