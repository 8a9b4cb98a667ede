/** The errors on held-out rows, by question: the first table of `docs/evidence/accuracy.md`, and its summary in the README. */
import { markdownTable } from '../../runtime/base/text/markdown-text.ts';
import { readRows } from './page.ts';
import { countInsideRange } from './step-test-set.ts';
import { cellsOf, errorsOf, HEAD } from './summary.ts';

/** Groups of step times with current Megatron-LM. */
const DENSE = /^NVIDIA, dense|^MLPerf 4.1 GPT-3/;
const EXPERTS = /^NVIDIA, experts|^MoE zoo/;

/** A question with its page, its section, and the groups that count. */
const QUESTIONS: readonly (readonly [question: string, page: string, id: string, groups?: RegExp])[] = [
  ['NCCL collective time, 64 MiB and above', 'nccl', 'nccl-left-out', /^from/],
  ['NCCL collective time, below 64 MiB', 'nccl', 'nccl-left-out', /^below/],
  ['collective time over slow links', 'nccl', 'shaped-links'],
  ['step time of a dense model, test set', 'plans', 'step-test-set', /dense$/],
  ['step time of a mixture of experts, test set', 'plans', 'step-test-set', /experts$/],
  ['step time of a dense model with current Megatron-LM, cross-validated', 'plans', 'training-steps', DENSE],
  ['step time of a mixture of experts, cross-validated', 'plans', 'training-steps', EXPERTS],
  [
    'step time with other frameworks and settings, cross-validated',
    'plans',
    'training-steps',
    new RegExp(`^(?!${DENSE.source}|${EXPERTS.source})`),
  ],
  ['BERT-Large step time over Ethernet', 'training', 'training', /Ethernet/],
  ['tokens needed at another batch size', 'tokens', 'token-factors', /^batch/],
  ['tokens needed with DiLoCo', 'tokens', 'token-factors', /another laboratory/],
  ['loss of a larger run, extrapolated from smaller runs', 'tokens', 'final-losses'],
];

const rowsIn = (id: string, groups: RegExp) => readRows(id).filter(({ group }) => groups.test(group));

export function overviewBlock(): string {
  const table = markdownTable(
    ['question', ...HEAD],
    QUESTIONS.map(([question, page, id, groups = /./]) => [
      `[${question}](${page}.md)`,
      ...cellsOf(rowsIn(id, groups)),
    ]),
  );
  const steps = readRows('step-test-set');
  return `${table}\n\nThe range that a plan prints contains the measured time in ${countInsideRange(steps)} of the ${steps.length} plans of the test set.`;
}

export function headlineBlock(): string {
  const predictions = [
    rowsIn('nccl-left-out', /^from/),
    rowsIn('nccl-left-out', /^below/),
    rowsIn('step-test-set', /dense$/),
    rowsIn('step-test-set', /experts$/),
  ];
  const [large, small, dense, experts] = predictions.map((rows) => errorsOf(rows).mean.toFixed(0));
  const worst = errorsOf(predictions.flat()).worst.toFixed(0);
  return (
    `On held-out measurements, the [mean error](docs/evidence/accuracy.md) is ${large} % for large NCCL messages, ${small} % for small ones, ` +
    `${dense} % for steps of dense models and ${experts} % for mixtures of experts; the worst is ${worst} %.`
  );
}
