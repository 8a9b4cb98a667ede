/** Compressors that change during a run: losses, times and checkpoints. */
import assert from 'node:assert/strict';
import type { BoundKind, BoundValue, Category, TopologyDescriptor } from '../../../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { startTraining, type TrainingParts } from '../../../../runtime/training/loop/start-training.ts';
import { graphOf } from '../../../../runtime/training/methods/gossip/graph-of.ts';
import { sample } from '../../../size.ts';
import { runText } from '../../operations/run-text.ts';
import { bound } from '../with-defaults.ts';

const WORKERS = 'workers(4, computeTime: 10 ms, gradient: 10 MB, errorFeedback: true, compressor: ';
const lossOf = async (rule: string, compressor: string, network: string, steps: number) => {
  const [{ loss, bytesSent }] = await runText(
    `train softmaxRegression(iris) with ${rule} across ${WORKERS}${compressor}) on ${network} for ${steps} steps`,
  );
  return { loss, bytesSent: bytesSent! };
};

describe('piecewise compressors', () => {
  const CHANGED = 'piecewise(at: [20], values: [uncompressed, topK(10%)])';
  for (const [rule, network] of sample(
    [
      ['sgd(lr: 0.1)', 'switched(4, bandwidth: 1 GB/s) using ring'],
      ['localSgd(lr: 0.1, period: 5)', 'switched(4, bandwidth: 1 GB/s) using ring'],
      ['diloco(sgd(lr: 0.1), sgd(lr: 1), period: 5)', 'switched(4, bandwidth: 1 GB/s) using ring'],
      ['gossipSgd(lr: 0.1)', 'ring(4, bandwidth: 1 GB/s)'],
      ['bgmd(lr: 0.1)', 'switched(4, bandwidth: 1 GB/s) using ring'],
    ],
    2,
  )) {
    it(`equals its first compressor until the change, with ${rule}`, async () => {
      const [early, same] = await Promise.all([CHANGED, 'uncompressed'].map((name) => lossOf(rule, name, network, 19)));
      assert.equal(early.bytesSent, same.bytesSent);
      assert(Math.abs(early.loss! / same.loss! - 1) < 1e-12, `${early.loss} and ${same.loss}`);
      const [changed, plain, sparse] = await Promise.all(
        [CHANGED, 'uncompressed', 'topK(10%)'].map((compressor) => lossOf(rule, compressor, network, 60)),
      );
      assert.notEqual(changed.loss, plain.loss);
      const expected = plain.bytesSent / 3 + (2 * sparse.bytesSent) / 3;
      assert(Math.abs(changed.bytesSent / expected - 1) < 1e-12, `${changed.bytesSent} B, expected ${expected} B`);
    });
  }

  it('sends the omitted part in the next stage', async () => {
    const back = 'piecewise(at: [20], values: [topK(10%), uncompressed])';
    const { loss } = await lossOf('sgd(lr: 0.1)', back, 'switched(4, bandwidth: 1 GB/s) using ring', 60);
    const plain = await lossOf('sgd(lr: 0.1)', 'uncompressed', 'switched(4, bandwidth: 1 GB/s) using ring', 60);
    assert(Math.abs(loss! / plain.loss! - 1) < 0.02, `${loss} and ${plain.loss}`);
  });

  it('continues from a checkpoint after the change', () => {
    const kindOf = (category: Category, name: string, given: Readonly<Record<string, BoundValue>>) =>
      bound(builtinCatalog.find(category, name)!, given);
    const values = [kindOf('compressor', 'uncompressed', {}), kindOf('compressor', 'topK', { share: 0.1 })];
    const compressor = kindOf('compressor', 'piecewise', { at: [20], values });
    const ring = kindOf('topology', 'ring', { nodes: 4, bandwidth: 1e9 }) as BoundKind<TopologyDescriptor>;
    const parts = {
      problem: kindOf('problem', 'softmaxRegression', { data: kindOf('dataset', 'iris', {}) }),
      optimizer: kindOf('optimizer', 'gossipSgd', { lr: 0.1 }),
      workers: kindOf('workers', 'workers', { count: 4, compressor, errorFeedback: true }),
      graph: graphOf(ring.descriptor.build(ring.values as never)),
    } as TrainingParts;
    const start = () => startTraining(parts, 1, 0);
    const advance = ({ begin, optimizerRun }: ReturnType<typeof start>, from: number, to: number): void => {
      for (let step = from; step < to; step++) {
        begin?.(step);
        optimizerRun.step(step);
      }
    };
    const [straight, resumed] = [start(), start()];
    advance(straight, 0, 30);
    resumed.resume(JSON.parse(JSON.stringify(straight.save())));
    advance(straight, 30, 50);
    advance(resumed, 30, 50);
    assert.deepEqual(resumed.optimizerRun.x, straight.optimizerRun.x);
  });
});
