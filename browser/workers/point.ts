/** Worker task: analyses one point and answers once. */
import type { Experiment } from '../../runtime/api/plan.ts';
import { answerInTime } from '../../runtime/host/process/answer-in-time.ts';
import { orProblem } from '../../runtime/host/records/report-answer.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import type { PointAnswer, PointQuestion, TaskPort } from '../tasks.ts';

export function answerPoint(port: TaskPort, experiment: Experiment, question: PointQuestion): void {
  const work = (): PointAnswer => ({
    text: [...answerInTime(experiment, question, builtinCatalog, performance)].join(''),
  });
  port.postMessage(orProblem(work));
}
