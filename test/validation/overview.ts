/** The errors on held-out rows, by question: the first table of `docs/evidence/accuracy.md`, and its summary in the README. */
import { readFileSync } from 'node:fs';
import { markdownTable } from '../../runtime/base/text/markdown-text.ts';
import { readRows } from './page.ts';
import { cellsOf, errorsOf, HEAD } from './summary.ts';

/** Groups of step times with current Megatron-LM. */
const DENSE = /^NVIDIA, dense|^MLPerf 4.1 GPT-3/;
const EXPERTS = /^NVIDIA, experts|^MoE zoo/;

/** A question with its page, its section, and the groups that count. */
const QUESTIONS: readonly (readonly [question: string, page: string, id: string, groups?: RegExp])[] = [
  ['NCCL collective time, 64 MiB and above', 'nccl', 'nccl-left-out', /^from/],
  ['NCCL collective time, below 64 MiB', 'nccl', 'nccl-left-out', /^below/],
  ['collective time over slow links', 'nccl', 'shaped-links'],
  ['step time of a dense model with current Megatron-LM', 'plans', 'training-steps', DENSE],
  ['step time of a mixture-of-experts model', 'plans', 'training-steps', EXPERTS],
  [
    'step time with other frameworks and settings',
    'plans',
    'training-steps',
    new RegExp(`^(?!${DENSE.source}|${EXPERTS.source})`),
  ],
  ['tokens needed at another batch size', 'tokens', 'token-factors', /^batch/],
  ['tokens needed with DiLoCo', 'tokens', 'token-factors', /another laboratory/],
  ['loss of a larger run, extrapolated from smaller runs', 'tokens', 'final-losses'],
];

const rowsIn = (id: string, groups: RegExp) => readRows(id).filter(({ group }) => groups.test(group));

export const overviewBlock = (): string =>
  markdownTable(
    ['question', ...HEAD],
    QUESTIONS.map(([question, page, id, groups = /./]) => [
      `[${question}](${page}.md)`,
      ...cellsOf(rowsIn(id, groups)),
    ]),
  );

const meanError = (id: string, groups: RegExp): string => `${errorsOf(rowsIn(id, groups)).mean.toFixed(1)} %`;

/** The accuracy of `diagnose` has no rows, because it was judged on public reports. Its page is the source. */
function diagnosisScore(): string {
  const found = /^\| (\d+) runs that failed.* for (\d+) \|$/m.exec(readFileSync('docs/evidence/diagnosis.md', 'utf8'));
  if (!found) throw new Error('expected the accuracy table in docs/evidence/diagnosis.md, found none');
  return `${found[2]} of ${found[1]}`;
}

export const headlineBlock = (): string =>
  markdownTable(
    ['question', 'mean error on held-out measurements'],
    [
      [
        '[Which parallel layout is fastest, does it fit, and what does it cost?](docs/guides/plan-a-training.md)',
        `step time with Megatron-LM: ${meanError('training-steps', DENSE)} for dense models, ${meanError('training-steps', EXPERTS)} for mixtures of experts`,
      ],
      [
        '[How long does an all-reduce or another collective take?](docs/tutorial/first-experiment.md)',
        `NCCL time: ${meanError('nccl-left-out', /^from/)} for 64 MiB and above, ${meanError('nccl-left-out', /^below/)} for smaller messages`,
      ],
      [
        '[Which optimizer reaches a target loss first on my network?](docs/guides/time-to-loss.md)',
        `BERT-Large step time over Ethernet: ${meanError('training', /Ethernet/)}; the loss comes from a real, small training run`,
      ],
      [
        '[Is my cluster as fast as it should be, and if not, why?](docs/guides/diagnose.md)',
        `the true cause is among the first two suggestions in ${diagnosisScore()} public reports (model-labelled)`,
      ],
    ],
  );
