import assert from 'node:assert/strict';
import { AT_ONCE, createSearch, type SearchRun } from '../../../runtime/search/create-search.ts';
import { randomNumbers } from '../../../runtime/search/random-numbers.ts';
import type { Outcome } from '../../../runtime/search/scores.ts';
import { pointAt, type Space } from '../../../runtime/search/space.ts';
import type { Stopping } from '../../../runtime/search/stop-trials.ts';

const BOWL: Space = {
  axes: [
    { form: 'range', from: 0.01, to: 100, log: true, whole: false },
    { form: 'range', from: 0, to: 1, log: false, whole: false },
    { form: 'choices', count: 3 },
  ],
};

function bowl({ point: [rate, keep, choice] }: SearchRun): Outcome {
  return { values: [Math.log10(rate!) ** 2 + (keep! - 0.3) ** 2 + choice! / 4 + 1] };
}

interface Setting {
  readonly space?: Space;
  readonly budget: number;
  readonly nRepeats?: number;
  readonly seed?: number;
  readonly stopping?: Stopping;
  /** Runs in progress at the same time. */
  readonly jobs?: number;
}

/** The runs of a search, whose workers end in another order than they began. */
function runsOf(
  outcomeOf: (run: SearchRun) => Outcome,
  { space = BOWL, jobs = 1, seed = 0, nRepeats = 1, budget, stopping }: Setting,
) {
  const search = createSearch(space, { seed, nRepeats, budget, stopping });
  const runs: SearchRun[] = [];
  const active: SearchRun[] = [];
  for (;;) {
    const run = active.length < jobs ? search.next() : 'wait';
    if (run === undefined && active.length === 0) return runs;
    if (run === 'wait' || run === undefined) {
      const ended = active.pop()!;
      search.finish(ended, outcomeOf(ended));
    } else {
      runs.push(run);
      active.push(run);
    }
  }
}

const bestOf = (runs: readonly SearchRun[], outcomeOf: (run: SearchRun) => Outcome): number =>
  Math.min(...runs.map((run) => outcomeOf(run).values[0]));

describe('the runs of a search', () => {
  it('are not stopped by a point whose other seeds miss the target', () => {
    const space: Space = { axes: [{ form: 'ordered', count: 6 }] };
    const lucky = ({ trial, repeat }: SearchRun): Outcome =>
      trial > 0 ? { values: [10] } : { values: [1], missedBy: repeat };
    const runs = runsOf(lucky, { space, budget: 17, nRepeats: 3, stopping: 'clock' });
    assert.ok(runs.every(({ limit }) => (limit?.most ?? 10) >= 10));
    assert.ok(runs.some(({ trial, repeat }) => trial > 0 && repeat === 2));
  });

  it('are the same for any number of workers', () => {
    const alone = runsOf(bowl, { budget: 24 });
    for (const jobs of [2, AT_ONCE, 9]) assert.deepEqual(runsOf(bowl, { budget: 24, jobs }), alone);
  });

  it('start in the middle if slow runs are stopped, with the same limits for any number of workers', () => {
    const alone = runsOf(bowl, { budget: 12, stopping: 'clock' });
    assert.deepEqual(alone[0], { trial: 0, repeat: 0, point: [1, 0.5, 1] });
    assert.deepEqual(alone[1].limit, { most: 1.25 * bowl(alone[0]).values[0] });
    for (const jobs of [2, 9]) assert.deepEqual(runsOf(bowl, { budget: 12, stopping: 'clock', jobs }), alone);
  });

  it('use up a long budget on a smooth function, and keep the limit of the best', () => {
    const axis = { form: 'range', from: -5, to: 5, log: false, whole: false } as const;
    const sphere = ({ point }: SearchRun): Outcome => ({
      values: [point.reduce<number>((sum, x) => sum + (x! - 1) ** 2, 1)],
    });
    const runs = runsOf(sphere, { space: { axes: [axis, axis, axis, axis] }, budget: 800, stopping: 'clock' });
    assert.equal(new Set(runs.map(({ point }) => String(point))).size, 800);
    assert.deepEqual(runs.at(-1)?.limit, { most: 1.25 * bestOf(runs.slice(0, -AT_ONCE), sphere) });
  });

  it('have values with four digits at every size', () => {
    const random = randomNumbers(0, 0);
    for (let k = 0; k < 2_000; k++) {
      const [to, share] = [10 ** (40 * random() - 20), random()];
      const axis = { form: 'range', from: -2 * to, to: 2 * to, log: false, whole: false } as const;
      const place = 0.25 + share / 2;
      const exact = axis.from + place * (axis.to - axis.from);
      assert.deepEqual(pointAt({ axes: [axis] }, [place]), [Number(exact.toPrecision(4))]);
    }
  });

  it('go on from those of a smaller budget', () => {
    assert.deepEqual(runsOf(bowl, { budget: 30 }).slice(0, 18), runsOf(bowl, { budget: 18 }));
  });

  it('differ for another seed, and come close to the lowest value', () => {
    const [one, other] = [0, 1].map((seed) => runsOf(bowl, { budget: 25, seed }));
    assert.notDeepEqual(one, other);
    for (const runs of [one, other]) assert.ok(bestOf(runs, bowl) < 1.05, String(bestOf(runs, bowl)));
  });

  it('cover a finite set exactly once', () => {
    const space: Space = {
      axes: [
        { form: 'ordered', count: 5 },
        { form: 'choices', count: 3 },
      ],
    };
    const outcomeOf = ({ point: [a, b] }: SearchRun): Outcome => ({ values: [a! * (b! + 1)] });
    for (const budget of [14, 15, 40]) {
      const runs = runsOf(outcomeOf, { space, budget });
      assert.equal(new Set(runs.map(({ point }) => String(point))).size, Math.min(15, budget));
      assert.equal(runs.length, Math.min(15, budget));
    }
  });

  it('learn from runs that miss their condition', () => {
    const outcomeOf = (run: SearchRun): Outcome => {
      const [rate] = run.point;
      const missedBy = Math.max(0, Math.log10(rate!) - 1);
      return missedBy > 0 ? { values: [0], missedBy } : { values: [2 - Math.log10(rate!)] };
    };
    const valid = runsOf(outcomeOf, { budget: 25 }).filter((run) => !outcomeOf(run).missedBy);
    assert.ok(bestOf(valid, outcomeOf) < 1.1);
  });

  it('repeat the points that look best', () => {
    const noisy = (run: SearchRun): Outcome => {
      const noise = randomNumbers(run.repeat, run.trial);
      return { values: [bowl(run).values[0] + 0.3 * (noise() - 0.5)] };
    };
    const runs = runsOf(noisy, { budget: 40, nRepeats: 4 });
    const repeated = new Set(runs.filter(({ repeat }) => repeat === 3).map(({ trial }) => trial));
    const trials = new Set(runs.map(({ trial }) => trial));
    assert.ok(repeated.size > 0 && repeated.size < trials.size / 2, `${repeated.size} of ${trials.size}`);
  });
});
