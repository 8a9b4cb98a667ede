/** Says that a search has selected its best point on the test data, whose metrics are then biased. */
import { isOperation } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import type { ExperimentReport } from '../../api/report.ts';
import { namesIn } from '../../base/expr/walk.ts';

/** Also matches inside the name of an extreme over the steps. */
const TEST_METRIC = /\b(?:test|ownTest)[A-Z]\w*/;

export function withTestSelectionNote(
  report: ExperimentReport,
  { run, search, columns }: Experiment,
): ExperimentReport {
  const { answer } = report;
  if (!answer || !search || !isOperation('train', run)) return report;
  const names = new Set(search.goals.flatMap(({ expr }) => [...namesIn(expr)]));
  for (const name of names) {
    const column = columns.find((one) => one.name === name);
    if (column) for (const read of namesIn(column.expr)) names.add(read);
    const metric = column ? undefined : TEST_METRIC.exec(name)?.[0];
    if (!metric) continue;
    const instead = metric.endsWith('Accuracy') ? 'validationAccuracy' : 'validationLoss';
    const note = `This result is optimistic, because the search selects on \`${metric}\`: tune on \`${instead}\`, with \`prepared(data, validation: 20%)\` or the key \`val\` in Python.`;
    return { ...report, answer: { ...answer, text: `${answer.text} ${note}` } };
  }
  return report;
}
