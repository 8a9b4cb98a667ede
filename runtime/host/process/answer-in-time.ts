/** Answers a question about a point, but gives up on a training that would keep the user waiting unasked. */

import type { Catalog } from '../../api/descriptor.ts';
import type { ExplanationProgress } from '../../api/explanation.ts';
import type { Experiment } from '../../api/plan.ts';
import type { PointQuestion, SlowReplay } from '../../api/point-details.ts';
import { formatDuration } from '../../base/units/time-left.ts';
import { pointAnswer } from '../../operations/point-answer.ts';
import { onStepProgress, RunStopped } from '../../training/loop/step-progress.ts';

/** ms that a replay may take without a confirmation. */
const PATIENCE = 4000;
/** ms after which the pace is reliable, because the code has been optimized. */
const WARM_UP = 1000;

/** As `pointAnswer`, or a `SlowReplay` as one line of JSON. `clock` is in ms. */
export function answerInTime(
  experiment: Experiment,
  question: PointQuestion,
  catalog: Catalog,
  clock: { now(): number },
  onProgress?: (progress: ExplanationProgress) => void,
): Iterable<string> {
  if (question.model) return withProgress(() => pointAnswer(experiment, question, catalog), clock, onProgress);
  if (question.explains || question.replay !== 'ifQuick') return pointAnswer(experiment, question, catalog, onProgress);
  let first: { readonly at: number; readonly share: number } | undefined;
  let slow: SlowReplay | undefined;
  onStepProgress({
    clock,
    report({ runs: share, mayEndEarly }) {
      const now = clock.now();
      first ??= { at: now, share };
      if (share <= first.share || now - first.at < (mayEndEarly ? PATIENCE : WARM_UP)) return;
      const total = (now - first.at) / (share - first.share);
      if (total * (1 - share) <= PATIENCE) return;
      slow = { kind: 'slow', duration: `${mayEndEarly ? 'at most' : 'about'} ${formatDuration(total)}` };
      throw new RunStopped();
    },
  });
  try {
    const answer = pointAnswer(experiment, question, catalog);
    return slow ? [`${JSON.stringify(slow)}\n`] : answer;
  } finally {
    onStepProgress(undefined);
  }
}

/** Reports the percentage of the steps that a training has done. */
function withProgress<T>(
  train: () => T,
  clock: { now(): number },
  onProgress?: (progress: ExplanationProgress) => void,
): T {
  onStepProgress({
    clock,
    report({ runs: share }) {
      if (share > 0) onProgress?.({ done: Math.floor(100 * share), total: 100 });
    },
  });
  try {
    return train();
  } finally {
    onStepProgress(undefined);
  }
}
