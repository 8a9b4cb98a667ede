/** Energy-based models as in Jaini et al.: a model with a known parameter, and diagnostics for unsuitable parts. */
import assert from 'node:assert/strict';
import type { BoundKind, BoundValue } from '../../../../runtime/api/descriptor.ts';
import type { OptimizerDescriptor, Setting } from '../../../../runtime/api/method.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../../../runtime/training/loop/measure-training.ts';
import { startTraining } from '../../../../runtime/training/loop/start-training.ts';
import { fitFindings } from '../../../../runtime/training/methods/check-fit.ts';
import { group } from '../groups/group.ts';
import { bound } from '../with-defaults.ts';
import { optimizer } from './optimizer.ts';

type Values = Readonly<Record<string, BoundValue>>;

const problem = (name: string, given: Values) => bound(builtinCatalog.find('problem', name)!, given);
const rule = (name: string, given: Values): BoundKind => bound(builtinCatalog.find('optimizer', name)!, given);
const C4 = group('cyclic', { order: 4 }).bound;
const FOUR = problem('gaussianMixture', {});
const SCALED = problem('scaledEnergy', { of: FOUR });

const sampler = (given: Values = {}) => rule('svgd', { lr: 2, particles: 30, group: C4, bandwidth: 0.5, ...given });

const ebm = (given: Values) => ({
  descriptor: builtinCatalog.find('optimizer', 'ebm')!,
  values: bound(builtinCatalog.find('optimizer', 'ebm')!, {
    rule: rule('sgd', { lr: 0.02 }),
    sampler: sampler(),
    sweeps: 5,
    reset: 0,
    ...given,
  }).values,
  label: 'ebm',
});

describe('ebm', () => {
  it('contrastive divergence with an equivariant sampler finds a theta of 0.6 to 1.3 in 400 updates; 1 is correct', () => {
    for (const seed of [1, 2]) {
      const { theta, diverged } = measureTraining(
        { problem: SCALED, optimizer: ebm({}) },
        { steps: 400 },
        { seed },
      ).metrics;
      assert.equal(diverged, 0);
      assert(theta! > 0.6 && theta! < 1.3, `${theta}`);
    }
  });

  it('with a network reduces the divergence from the density; exact gradients reduce it further', () => {
    const network = problem('energyNetwork', { of: FOUR, hidden: 8, group: C4, grid: 24 });
    const adam = rule('adam', { lr: 0.02 });
    const parts = { problem: network, optimizer: ebm({ rule: adam, sampler: sampler({ lr: 5, bandwidth: 0.3 }) }) };
    const [start, end] = [0, 150].map((steps) => measureTraining(parts, { steps }, { seed: 1 }).metrics.divergence!);
    const exact = measureTraining({ problem: network, optimizer: adam as never }, { steps: 150 }, { seed: 1 });
    assert(end < 0.8 * start, `${start} ${end}`);
    assert(exact.metrics.divergence! < end, `${end} ${exact.metrics.divergence}`);
  });

  it('has the exact gradient within its standard error if the sampler returns true samples', () => {
    // A sampler that returns true samples: with theta = 1, they are also samples of the model.
    const many = ebm({ sampler: exactSampler(2000), sweeps: 1, batch: 2000 });
    const training = startTraining({ problem: problem('scaledEnergy', { of: FOUR, start: 1 }), optimizer: many }, 1, 0);
    training.optimizerRun.step(0);
    // lr 0.02 times a gradient with standard error sqrt(2 / 2000).
    assert(Math.abs(training.optimizerRun.x[0] - 1) < 5 * 0.02 * Math.sqrt(2 / 2000), `${training.optimizerRun.x[0]}`);
  });

  it('restarts particles with the given probability', () => {
    const after = (reset: number) => {
      const still = ebm({
        reset,
        sampler: sampler({ lr: 1e-12, particles: 400, group: group('trivial').bound }),
        sweeps: 1,
        batch: 1,
      });
      const { optimizerRun } = startTraining({ problem: SCALED, optimizer: still }, 1, 0);
      const rows = optimizerRun.state['sampler.x'];
      const before = Float64Array.from(rows);
      optimizerRun.step(0);
      return rows.filter((value, c) => Math.abs(value - before[c]) > 1e-6).length / rows.length;
    };
    assert.equal(after(0), 0);
    assert.equal(after(1), 1);
    assert(Math.abs(after(0.25) - 0.25) < 0.06);
  });

  it('measures the difference of energy between particles and true samples', () => {
    const contrast = (steps: number) =>
      measureTraining({ problem: SCALED, optimizer: ebm({}) }, { steps }, { seed: 1 }).metrics.contrast;
    assert.equal(contrast(0), null);
    assert(Math.abs(contrast(300)!) < 0.5 * Math.abs(contrast(1)!));
  });

  it('rejects a sampler as `rule`, and a gradient method as `sampler`', () => {
    const found = (given: Values) =>
      optimizer('ebm', ebm(given).values)
        .check()
        .map(({ message }) => message);
    assert.deepEqual(found({}), []);
    assert.match(found({ rule: rule('svgd', { lr: 1 }) })[0], /^`rule` must be a gradient-based optimizer/);
    assert.match(found({ rule: rule('gossipSgd', { lr: 1 }) })[0], /^`rule` must be/);
    assert.match(found({ sampler: rule('sgd', { lr: 1 }) })[0], /^`sampler` must be a method that samples densities/);
  });

  it('reports findings of its sampler about the modelled density', () => {
    const network = problem('energyNetwork', { of: FOUR, hidden: 2 });
    const finding = (of: BoundKind) =>
      fitFindings({ problem: of as never, optimizer: ebm({}), reduces: false }).map(({ finding }) => finding)[0];
    assert.equal(finding(SCALED), undefined);
    assert.match(finding(network).message, /^`cyclic\(4\)` is not a known symmetry/);
    assert.equal(finding(network).param, 'sampler');
    assert.equal(finding(problem('energyNetwork', { of: FOUR, hidden: 2, group: C4 })), undefined);
    assert.match(finding(problem('quadratic', { curvatures: [1] })).message, /`ebm` needs the energy of a model/);
  });

  it('reports what its rule needs from the problem before the run', () => {
    const optimizer = ebm({ rule: rule('continuizedNesterov', {}) });
    const [{ finding }] = fitFindings({ problem: SCALED as never, optimizer, reduces: false });
    assert.match(finding.message, /needs a `smoothness`, which is not known for this problem$/);
    assert.equal(finding.param, 'rule');
    const given = ebm({ rule: rule('continuizedNesterov', { smoothness: 10, strongConvexity: 0.1 }) });
    assert.deepEqual(fitFindings({ problem: SCALED as never, optimizer: given, reduces: false }), []);
  });
});

/** A sampler for tests whose particles are true samples of the density. */
function exactSampler(particles: number): BoundKind {
  const { descriptor } = sampler() as { descriptor: OptimizerDescriptor | undefined };
  return {
    descriptor: {
      ...descriptor!,
      build: () => ({
        start({ problem, stream }: Setting) {
          const x = new Float64Array(particles * problem.dimension);
          const random = stream('exact');
          const step = () => {
            for (let at = 0; at < x.length; at += problem.dimension) {
              problem.samples!.draw(x.subarray(at, at + problem.dimension), random);
            }
          };
          return { x, nRows: particles, state: { x }, step };
        },
      }),
    },
    values: sampler().values,
    label: 'exact',
  };
}
