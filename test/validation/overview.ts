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

export const overviewBlock = (): string =>
  markdownTable(
    ['question', ...HEAD],
    QUESTIONS.map(([question, page, id, groups = /./]) => [
      `[${question}](${page}.md)`,
      ...cellsOf(rowsIn(id, groups)),
    ]),
  );

const HEADLINES: readonly (readonly [prediction: string, id: string, groups: RegExp])[] = [
  ['NCCL collective time, 64 MiB and above', 'nccl-left-out', /^from/],
  ['NCCL collective time, smaller messages', 'nccl-left-out', /^below/],
  ['BERT-Large step time over Ethernet', 'training', /Ethernet/],
  ['step time of a plan, dense models', 'step-test-set', /dense$/],
  ['step time of a plan, mixtures of experts', 'step-test-set', /experts$/],
];

export function headlineBlock(): string {
  const rows = HEADLINES.map(([prediction, id, groups]) => {
    const lines = rowsIn(id, groups);
    const { mean, worst } = errorsOf(lines);
    return [prediction, String(lines.length), `${mean.toFixed(0)} %`, `${worst.toFixed(0)} %`];
  });
  const steps = readRows('step-test-set');
  const coverage = `The range that a plan prints contains the measured time in ${countInsideRange(steps)} of these ${steps.length} plans.`;
  return `${markdownTable(['prediction', 'measurements', 'mean error', 'worst'], rows)}\n\n${coverage}`;
}
