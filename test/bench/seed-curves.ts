/** The processor time of studies with ten seeds, against version 0.6.0, in which only the first seed stored a curve. */
import path from 'node:path';
import { costOfRun } from './command-cost.ts';
import { judge } from './goals.ts';
import { releasedBuild } from './released-build.ts';

const GOAL = 1.3;
const N_REPEATS = 5;
const STUDIES = {
  'softmax regression': 'softmaxRegression(digits, batch: 16) with sgd(lr) for 300 steps',
  'timed workers':
    'logisticRegression(blobs, batch: 8) with sgd(lr) across workers(8, computeTime: exponential(1 s)) for 500 steps',
};

const released = releasedBuild('00fb7dca');
for (const [study, line] of released ? Object.entries(STUDIES) : []) {
  const name = `curves of ten seeds, ${study}`;
  const text = `experiment e { train ${line} vary lr = [0.1, 1] repeat 10 }`;
  const pairs = Array.from({ length: N_REPEATS }, () => ({
    before: costOfRun(String(released), text).seconds,
    now: costOfRun(path.resolve('dist'), text).seconds,
  }));
  const before = Math.min(...pairs.map((pair) => pair.before));
  const ratio = Math.min(...pairs.map((pair) => pair.now)) / before;
  console.log(`${name}: ${ratio.toFixed(2)} times ${before.toFixed(2)} s, goal ${GOAL}: ${judge(name, ratio / GOAL)}`);
}
