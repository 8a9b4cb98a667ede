/** Runs the planned changes of a training for the panel. */
import type { Experiment } from '../../runtime/api/plan.ts';
import type { PointDetails } from '../../runtime/api/point-details.ts';
import type { RerunPlan } from '../../runtime/api/training-explanation.ts';
import { explainTraining } from '../../runtime/operations/explain/training/explain-training.ts';
import type { RerunHost } from '../../runtime/operations/explain/training/reruns.ts';

/** A crash or a cancellation gives a problem. */
export async function rerunDetails(experiment: Experiment, plan: RerunPlan, host: RerunHost): Promise<PointDetails> {
  const found = await explainTraining(experiment, plan, host).catch(({ message }: Error) => ({ problem: message }));
  return 'problem' in found
    ? { kind: 'problem', message: found.problem }
    : { kind: 'trainingExplanation', explanation: found };
}
