/** `svgd` in the settings of Jaini et al. and in very different ones, and its messages for settings that do not fit. */
import assert from 'node:assert/strict';
import type { BoundValue } from '../../../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { measureTraining } from '../../../../runtime/training/loop/measure-training.ts';
import { startTraining } from '../../../../runtime/training/loop/start-training.ts';
import { fitFindings } from '../../../../runtime/training/methods/check-fit.ts';
import { group } from '../groups/group.ts';
import { bound } from '../with-defaults.ts';
import { optimizer } from './optimizer.ts';

type Values = Readonly<Record<string, BoundValue>>;

const C4 = group('cyclic', { order: 4 }).bound;
const SO2 = group('rotations').bound;

function parts(density: string, given: Values, sampler: Values) {
  const problem = bound(builtinCatalog.find('problem', density)!, given);
  return { problem, optimizer: bound(builtinCatalog.find('optimizer', 'svgd')!, sampler) };
}

const run = (density: string, given: Values, sampler: Values, steps: number, seed = 1) =>
  measureTraining(parts(density, given, sampler), { steps }, { seed }).metrics;

const mean = (values: readonly number[]) => values.reduce((a, b) => a + b, 0) / values.length;

describe('svgd', () => {
  it('on circles 20 particles with an equivariant kernel fit the spread better than 80 with the plain kernel', () => {
    const gap = (sampler: Values) =>
      mean(
        [1, 2].map((seed) => {
          const m = run('circles', { start: 'uniform', spread: 8 }, { bandwidth: 0.1, ...sampler }, 1500, seed);
          return Math.abs(m.logDensity! - m.expectedLogDensity!);
        }),
      );
    const few = gap({ lr: 5, particles: 20, kernel: 'equivariant', group: SO2 });
    assert(few < gap({ lr: 0.5, particles: 20 }));
    assert(few < gap({ lr: 0.5, particles: 80 }));
  });

  it('measures the norm of its last directions and the bandwidth', () => {
    const still = run('gaussianMixture', {}, { lr: 0.1 }, 0);
    assert.deepEqual([still.drift, still.kernelWidth], [null, null]);
    assert.equal(run('gaussianMixture', {}, { lr: 0.1, bandwidth: 0.3 }, 1).kernelWidth, 0.3);
    const early = run('gaussianMixture', {}, { lr: 0.1, bandwidth: 0.3 }, 1).drift!;
    assert(run('gaussianMixture', {}, { lr: 0.1, bandwidth: 0.3 }, 500).drift! < 0.2 * early);
  });

  it('returns particles with all images if `images` is set, with the same steps', () => {
    const sampler = { lr: 0.1, particles: 7, kernel: 'equivariant', group: C4 };
    const [alone, all] = [false, true].map(
      (images) => startTraining(parts('gaussianMixture', {}, { ...sampler, images }), 3, 0).optimizerRun,
    );
    assert.deepEqual([alone.nRows, all.nRows], [7, 28]);
    for (let step = 0; step < 20; step++) for (const optimizerRun of [alone, all]) optimizerRun.step(step);
    all.present!();
    assert.deepEqual(all.x.slice(0, 14), alone.x);
    assert.deepEqual(Array.from(all.x.slice(14, 16)), [-all.x[1], all.x[0]]);
  });

  it('draws true samples in every step, from a separate random stream', () => {
    const sampler = { lr: 0.1, particles: 5, bandwidth: 0.5, trueSamples: 20 };
    const [a, b] = [sampler, { ...sampler, trueSamples: 0 }].map((values) =>
      startTraining(parts('gaussianMixture', {}, values), 1, 0),
    );
    assert.deepEqual(a.optimizerRun.x, b.optimizerRun.x);
    for (const { optimizerRun } of [a, b]) for (let step = 0; step < 5; step++) optimizerRun.step(step);
    assert.notDeepEqual(a.optimizerRun.x, b.optimizerRun.x);
    assert.deepEqual(optimizer('svgd', sampler).facts.needs, ['samples']);
  });

  it('runs with settings very different from the paper', () => {
    const twelve = group('cyclic', { order: 12 }).bound;
    const both = group('product', { first: C4, second: group('permutations', { points: 4 }).bound }).bound;
    for (const [density, given, sampler] of [
      ['gaussianMixture', { modes: 12, radius: 8 }, { kernel: 'equivariant', group: twelve, images: true }],
      ['gaussianMixture', {}, { particles: 1 }],
      ['gaussianMixture', {}, { particles: 1, kernel: 'equivariant', group: C4 }],
      ['gaussianMixture', {}, { particles: 200, bandwidth: 1e-3 }],
      ['gaussianMixture', {}, { bandwidth: 1e3 }],
      ['circles', { radii: [3] }, { particles: 3, kernel: 'equivariant', group: SO2, bandwidth: 1e-3, lr: 1 }],
      ['circles', { radii: [3] }, { particles: 3, kernel: 'invariant', group: SO2 }],
      ['circles', { radii: [3] }, { kernel: 'equivariant', group: SO2 }],
      ['doubleWellCluster', {}, { particles: 5, kernel: 'equivariant', group: both, lr: 0.05 }],
      ['doubleWellCluster', { points: 12 }, { particles: 5, kernel: 'equivariant', group: SO2, lr: 0.01 }],
    ] as const) {
      const m = run(density, given, { lr: 0.1, ...sampler }, 60);
      const label = `${density} ${JSON.stringify({ ...given, ...sampler, group: undefined })}`;
      assert.equal(m.diverged, 0, label);
      assert(m.logDensity! > run(density, given, { lr: 0.1, ...sampler }, 0).logDensity!, label);
    }
  });

  it('suggests the symmetry of the density if the group is not one', () => {
    const found = (density: string, given: Values, sampler: Values) =>
      fitFindings({ ...parts(density, given, { lr: 0.1, ...sampler }), reduces: false }).map(({ finding }) => finding);
    const equivariant = (by: typeof C4) => ({ kernel: 'equivariant', group: by });
    assert.deepEqual(found('gaussianMixture', {}, equivariant(C4)), []);
    assert.deepEqual(found('circles', {}, equivariant(C4)), []);
    assert.deepEqual(found('gaussianMixture', {}, equivariant(group('cyclic', { order: 1 }).bound)), []);
    const [broken] = found('gaussianMixture', { weights: [2, 1, 2, 1] }, equivariant(C4));
    assert.equal(broken.severity, 'warning');
    assert.match(broken.message, /^`cyclic\(4\)` is not a known symmetry of this density/);
    assert.match(broken.hint!, /^it is symmetric under `cyclic\(2\)`/);
    assert.match(
      found('gaussianMixture', { weights: [2, 1, 1, 1] }, equivariant(C4))[0].hint!,
      /^it has no known symmetry/,
    );
    assert.match(found('gaussianMixture', {}, equivariant(SO2))[0].message, /^`rotations` is not a known symmetry/);
    const misfit = found('doubleWellCluster', {}, equivariant(group('permutations', { points: 3 }).bound))[0];
    assert.match(misfit.message, /a multiple of 3, found 8$/);
    assert.match(
      found('gaussianMixture', {}, { ...equivariant(group('cyclic', { order: 1000 }).bound), particles: 10_000 })
        .map(({ message }) => message)
        .join(),
      /not a known symmetry/,
    );
  });

  it('rejects a group with the plain kernel, and too many images', () => {
    assert.match(
      optimizer('svgd', { lr: 0.1, kernel: 'plain', group: C4 }).check()[0].message,
      /does not use a `group`, but/,
    );
    assert.deepEqual(optimizer('svgd', { lr: 0.1, kernel: 'invariant' }).check(), []);
    const many = {
      lr: 0.1,
      particles: 10_000,
      kernel: 'equivariant',
      group: group('permutations', { points: 7 }).bound,
    };
    const facts = { dimension: 14, role: 'density', symmetries: [{ group: 'Sn', points: 7 }] } as const;
    assert.match(
      optimizer('svgd', many).requires(facts)[0].message,
      /must be at most 67108864, found 10000 times 5040/,
    );
  });
});
