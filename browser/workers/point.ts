/** Worker task: analyses one point and answers once. */
import type { ExplanationProgress } from '../../runtime/api/explanation.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { answerInTime } from '../../runtime/host/process/answer-in-time.ts';
import { orProblem } from '../../runtime/host/records/report-answer.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import type { PointAnswer, PointQuestion, TaskPort } from '../tasks.ts';

export function answerPoint(port: TaskPort, experiment: Experiment, question: PointQuestion): void {
  const onProgress = (progress: ExplanationProgress): void => port.postMessage({ progress });
  const work = (): PointAnswer => ({
    text: [...answerInTime(experiment, question, builtinCatalog, performance, onProgress)].join(''),
  });
  port.postMessage(orProblem(work));
}
