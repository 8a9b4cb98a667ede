/** The processor time of a training whose curves are reported while it runs, against the same one without a listener. */
import { encodeRecord } from '../../runtime/base/records/encode.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { onStepProgress } from '../../runtime/training/loop/step-progress.ts';
import { analyze } from '../language/marks.ts';
import { report } from './rows.ts';

const N_REPEATS = 9;
const TRAININGS = {
  'watching a network':
    'network(dense(49, 128), activation, dense(128, 10)) with adam(0.001) across workers(4) for 400 steps',
  'watching a trace':
    'softmaxRegression(digits, batch: 16) with sgd(0.01) across workers(4) for 20000 steps measure trace(every: 100)',
};

/** Budgets follow the processor time, so that other load does not add reports. */
const clock = { now: (): number => process.cpuUsage().user / 1000 };

for (const [name, line] of Object.entries(TRAININGS)) {
  const [experiment] = (await analyze(`experiment e { train ${line} }`)).planned!.plan.experiments;
  const timeOf = (isWatched: boolean): number => {
    onStepProgress(isWatched ? { clock, report: ({ records }) => records?.map(encodeRecord) } : undefined);
    const start = clock.now();
    Array.from(runExperiment(experiment, builtinCatalog));
    return clock.now() - start;
  };
  const pairs = Array.from({ length: N_REPEATS }, () => ({ plain: timeOf(false), watched: timeOf(true) }));
  const plain = Math.min(...pairs.map((pair) => pair.plain));
  report(name, Math.min(...pairs.map((pair) => pair.watched)), 'ms', { peers: { 'without a listener': plain } });
}
