/** The bytes that a training sends over the links of a class, and their drawing. */
import assert from 'node:assert/strict';
import { runExperiment } from '../../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { analyze, fullText } from '../../../language/marks.ts';
import { sample } from '../../../size.ts';
import { assertNear } from '../../bodies/methods/run-file.ts';

const DECLARATIONS = `topology sites {
  node h[4]
  switch top[2]
  for i in 0 ..< 4 { link h[i] <-> top[i div 2] (bandwidth: (1 + i) * 1 GB/s, latency: 0 s, class: "host") }
  link top[0] <-> top[1] (bandwidth: 10 MB/s, latency: 10 ms, class: "wan")
}
topology star = switched(4, bandwidth: 10 MB/s)
compressor half { result = v  bits = 16 * dimension  addsUp = true }
optimizer shortReply { x = x - 0.01 * half(average(gradientAt(x))) }
optimizer impatient { x = x - 0.01 * average(gradientAt(x), deadline: 150 ms) }
optimizer pairs { x = average(x - 0.01 * gradientAt(x), among: 2) }
optimizer shifting { x = average(x - 0.01 * gradientAt(x), group: (worker + step) mod 4 < 2) }`;

async function run(method: string, rest: string, workers = '', gradient = '1 MB') {
  const { planned, issues } = await analyze(`${DECLARATIONS}
experiment e {
  train quadratic([1, 3]) with ${method} across workers(4, computeTime: exponential(1 s), gradient: ${gradient}${workers}) on ${rest}
  let host = linkBytes("host")
}`);
  assert.ok(planned, issues.map(fullText).join('\n'));
  const [experiment] = planned.plan.experiments;
  const records = [...runExperiment(experiment, builtinCatalog)];
  const summary = records.find((record) => record.type === 'summary');
  assert.ok(summary, JSON.stringify(records.at(-1)));
  return { ...summary, report: () => createReport(experiment, records) };
}

describe('`linkBytes` of a training', () => {
  it('is the payload, whatever the engine adds and the workers achieve', async () => {
    for (const line of sample(['fidelity flow', 'fidelity packet', 'fidelity ncclCosts'], 3)) {
      const rest = `sites using ring for 5 steps ${line} let wan = linkBytes("wan")`;
      // The gradient is small, because the cost of the packet engine grows with it.
      const { metrics } = await run('sgd(0.1)', rest, ', reachedBandwidth: 50%', '40 kB');
      // In each step, a ring of four sends 60 kB in each direction.
      assertNear(metrics['linkBytes("wan")']!, 600e3, line, 1e-9);
    }
  });

  const RUNS = [
    ['gossipSgd(0.1)', ''],
    ['adPsgd(0.1)', ''],
    ['sgd(0.1)', 'using parameterServer', ', barrier: asynchronous'],
    ['sgd(0.1)', 'using parameterServer', ', barrier: backupWorkers(1)'],
    ['localSgd(0.1, period: 1, participation: 50%)', 'using parameterServer'],
    ['shortReply', 'using parameterServer'],
    ['impatient', 'using parameterServer'],
    ['impatient', 'using ring'],
    ['pairs', 'using ring'],
    ['shifting', 'using ring'],
  ];
  for (const [method, using, workers] of sample(RUNS, 8)) {
    it(`counts each byte of ${method}${workers ?? ''} ${using} on two host links`, async () => {
      for (const network of ['sites', 'star', 'linkFault(star, from: 1, to: 4, speed: 0.1, after: 2 s)']) {
        const { metrics } = await run(method, `${network} ${using} for 8 steps`, workers);
        assertNear(metrics['linkBytes("host")']!, 2 * metrics.bytesSent!, network, 1e-9);
      }
    });
  }

  it('colours the drawing of the network', async () => {
    const { network, metrics, report } = await run(
      'sgd(0.1)',
      'sites using ring for 4 steps chart network(color: load)',
    );
    assert.deepEqual(network?.load, Array(5).fill(6e6));
    assertNear(Math.max(...network!.utilization!), 0.6 / metrics.elapsedTime!, 'utilization', 1e-9);
    const [chart] = report().charts;
    assert.ok(chart.kind !== 'heatmap' && chart.networks?.plots.length === 1);
  });
});
