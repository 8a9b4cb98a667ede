/** The checker's warnings about metrics agree with what runs record. */
import assert from 'node:assert/strict';
import { createExperimentRun } from '../../../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { sample } from '../../../size.ts';
import { analyze, expectIssues, fullText } from '../../marks.ts';

const PLANE = 'quadratic([1, 4])';
const NETWORK = 'on ring(4, bandwidth: 16 GB/s)';
const DECLARATIONS = `optimizer rule { x = x - 0.1 * gradient }
optimizer pairs { x = (x + partner(x)) / 2 }
problem plain { state w = [1]  loss = sum(w ^ 2) }
problem sampled { state w = zeros(4)  loss = mean((features(iris) @ w - 1) ^ 2) }`;
const withWorkers = (settings: string): string => `${PLANE} with sgd(0.1) across workers(4${settings})`;
const OF_TIME =
  'wallClock elapsedTime computeTime idleShare staleness cost bytesSent communicationTime bytesUploaded communicationRounds';

const CASES: readonly (readonly [line: string, metrics: string])[] = [
  [`${PLANE} with sgd(0.1)`, 'wallClock flowTime epochs suboptimality stepBound'],
  [withWorkers(''), OF_TIME],
  [withWorkers(', computeTime: 1 ms'), OF_TIME],
  [withWorkers(', gradient: alexnet, price: 2'), OF_TIME],
  [withWorkers(', compressor: halfPrecision, compressionTime: 1 ms'), 'wallClock'],
  [withWorkers(', computeTime: 1 ms, barrier: asynchronous'), OF_TIME],
  [`${withWorkers('')} ${NETWORK} using ring`, OF_TIME],
  [`${PLANE} with continuizedNesterov`, 'flowTime'],
  [`${PLANE} with adPsgd(0.1) ${NETWORK}`, 'flowTime wallClock'],
  [`consensus(2) with pairs ${NETWORK}`, 'flowTime wallClock'],
  [`consensus(2) with randomizedGossip ${NETWORK}`, 'flowTime'],
  [`${PLANE} with ef21(sgd(0.1), topK(50%)) across workers(4)`, 'wallClock'],
  [`${PLANE} with ef21(sgd(0.1), topK(50%)) across workers(4, compressionTime: 1 ms)`, 'wallClock'],
  ['plain with rule', 'flowTime epochs suboptimality'],
  ['sampled with sgd(0.001)', 'epochs stepBound'],
  ['softmaxRegression(iris) with adam(0.1)', 'flowTime epochs accuracy'],
  ['twoLayerNetwork(iris) with sgd(0.1)', 'suboptimality accuracy stepBound'],
];

async function run(text: string) {
  const { issues, planned } = await analyze(text);
  assert.ok(planned, issues.map(fullText).join('\n'));
  const record = createExperimentRun(planned.plan.experiments[0], builtinCatalog).recordAt(0);
  return { issues, metrics: record.type === 'summary' ? record.metrics : assert.fail(record.message) };
}

describe('a metric is marked if, and only if, the run has no value for it', () => {
  for (const [line, list] of sample(CASES, 2)) {
    it(line, async () => {
      const names = list.split(' ');
      const columns = names.map((name, i) => `let c${i} = ${name}`).join('\n');
      const { issues, metrics } = await run(`experiment e { train ${line} for 3 steps\n${columns}\n}\n${DECLARATIONS}`);
      const isMissing = (name: string) =>
        metrics[name] == null || (/bytesSent|communicationTime/.test(name) && metrics[name] === 0);
      const marked = issues
        .filter(({ code }) => code === 'metric/no-value')
        .map(({ place }) => names[place.startLine - 1]);
      assert.deepEqual(marked, names.filter(isMissing));
    });
  }
});

describe('results that cannot be read', () => {
  it('a claim needs its metric at the points that it reads, and a chart at some point', () =>
    expectIssues(`
      experiment e {
        train ${PLANE} with method for 20 steps
        vary method = [sgd(0.1), adam(0.1)]
        chart bar(x: method, y: stepBound)
        expect stepBound > 0.1 where method == sgd(0.1)
        expect stepBound[method: sgd(0.1)] > 0.1
        expect stepBound[method: adam(0.1)] > 0.1
               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning metric/no-value has no metric \`stepBound\`
        expect flowTime > 0.1
               ^^^^^^^^^^^^^^ warning metric/no-value (at method = adam(0.1))
      }
    `));

  it('are marked in stop conditions, goals, folds and scales', () =>
    expectIssues(`
      experiment a { train quadratic([1]) with sgd(0.1) until wallClock >= 1 s within 9 steps }
                                                              ^^^^^^^^^ warning metric/no-value needs simulated time
      experiment b { train quadratic([1]) with sgd(0.1) for 2 epochs }
                                                            ^ warning metric/no-value a data set
      experiment c {
        train quadratic([1]) with sgd(lr) for 9 steps
        search lr = 0.01 .. 0.2 log
        minimize wallClock within 4 runs
                 ^^^^^^^^^ warning metric/no-value
      }
      experiment d {
        train quadratic([1]) with sgd(0.1, weightDecay: decay) for 9 steps
        vary decay = [0, 0.1]
        expect std(loss) < std(loss, over: decay)
               ^^^^^^^^^ warning metric/no-value several seeds
        expect slope(loss, over: decay) < 0
               ^^^^^^^^^^^^^^^^^^^^^^^^ warning metric/no-value logarithm
        chart line(x: decay, y: loss, xScale: log, yScale: log)
                                              ^^^ warning chart/log-scale
      }
    `));
});

describe('warnings that depend on the whole run', () => {
  for (const [lr, steps] of [
    [0.6, 20],
    [0.6, 2000],
    [5, 20],
  ]) {
    it(`a decaying rate of ${lr} over ${steps} steps is marked if the run diverges`, async () => {
      const { issues, metrics } = await run(
        `experiment e { train ${PLANE} with sgd(${lr}, schedule: cosine(steps: ${steps})) for ${steps} steps }`,
      );
      assert.equal(issues.length, metrics.diverged);
    });
  }

  it('a sweep may include a baseline without corrupted workers, and the sizes of nccl-tests', () =>
    expectIssues(`
      experiment a {
        train ${withWorkers(', corrupted: c, attack: signFlip, aggregator: median')} for 20 steps
        vary c = [0%, 10%, 25%]
                      ^^^ warning workers/settings
      }
      experiment b {
        allreduce size on h100(nodes: 2) using nccl
        vary size = 8 B .. 1 KiB by *2
      }
    `));
});
