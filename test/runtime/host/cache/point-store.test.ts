import assert from 'node:assert/strict';
import { appendFileSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { RunSpec } from '../../../../runtime/api/run.ts';
import { sizeOf, storedFiles } from '../../../../runtime/host/cache/evict.ts';
import { type OpenStore, openStore } from '../../../../runtime/host/cache/open-store.ts';
import { createPointStore } from '../../../../runtime/host/cache/point-store.ts';
import type { StoreRequest } from '../../../../runtime/host/cache/store-request.ts';
import { expand } from '../../../../runtime/operations/expand.ts';
import type { PointResult } from '../../../../runtime/operations/point-result.ts';
import { allReduce, experiment, name, numbersAxis, ringTopology } from '../../operations/sample-experiment.ts';

const SPECS: readonly RunSpec[] = expand(
  experiment({ run: allReduce({ topology: ringTopology(name('n')) }), axes: [numbersAxis('n', [2, 3, 4, 5])] }),
).map(({ spec }) => spec);

/** Includes numbers that JSON does not have. */
const resultOf = (spec: RunSpec): PointResult => ({
  ok: true,
  metrics: { time: SPECS.indexOf(spec) / 3, none: Number.NaN, least: -0, most: Number.POSITIVE_INFINITY },
  engine: 'analytic',
});

let folder: string;

interface Tried {
  readonly results: readonly PointResult[];
  /** Number of points that were computed because the store did not have them. */
  readonly nComputed: number;
}

function tried(specs: readonly RunSpec[], options: Partial<StoreRequest> & { plugins?: string; code?: string } = {}) {
  const { plugins = '', code = 'code', ...request } = options;
  const store = openStore({ folder, limit: 1e9, ...request }, code);
  try {
    return through(store, specs, plugins);
  } finally {
    store.close();
  }
}

function through(store: OpenStore, specs: readonly RunSpec[], plugins = ''): Tried {
  let nComputed = 0;
  const compute = (spec: RunSpec): PointResult => {
    nComputed++;
    return resultOf(spec);
  };
  const { runPoint, close } = createPointStore(store.ofRun, compute, plugins, store.keep);
  const results = specs.map((spec) => runPoint(spec));
  close();
  return { results, nComputed };
}

const onlyFile = (): string => {
  const [{ path: file }, ...others] = storedFiles(folder);
  assert.deepEqual(others, []);
  return file;
};

describe('the store of finished points', () => {
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'syncline-store-'));
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  it('returns stored points to the bit, and computes new ones', () => {
    assert.equal(tried(SPECS.slice(0, 2)).nComputed, 2);
    const { results, nComputed } = tried(SPECS);
    assert.equal(nComputed, 2);
    assert.deepEqual(results, SPECS.map(resultOf));
  });

  it('finds a point by its content, for any names of its kinds', () => {
    tried(SPECS);
    const called = SPECS.map((spec) => {
      if (spec.sentence !== 'allreduce') throw new Error('expected an all-reduce');
      return { ...spec, topology: { ...spec.topology, label: 'pod' } };
    });
    assert.equal(tried(called).nComputed, 0);
  });

  it('has no entry for other code, plugins or seeds', () => {
    tried(SPECS);
    assert.equal(tried(SPECS, { code: 'other' }).nComputed, 4);
    assert.equal(tried(SPECS, { plugins: 'other' }).nComputed, 4);
    const seeds = expand(experiment({ axes: [numbersAxis('n', [2, 3])] }), { seed: 7 });
    assert.equal(tried(seeds.map(({ spec }) => spec)).nComputed, 2);
  });

  it('does not store failures', () => {
    const store = openStore({ folder, limit: 1e9 }, 'code');
    const failure: PointResult = { ok: false, failure: { code: 'run/failed', message: 'no' } };
    createPointStore(store.ofRun, () => failure, '', store.keep).runPoint(SPECS[0]);
    store.close();
    assert.deepEqual(storedFiles(folder), []);
  });

  it('replaces stored points if `fresh` is set', () => {
    tried(SPECS);
    const store = openStore({ folder, limit: 1e9, fresh: true }, 'code');
    const other: PointResult = { ok: true, metrics: { time: 42 } };
    const points = createPointStore(store.ofRun, () => other, '', store.keep);
    points.runPoint(SPECS[0]);
    points.close();
    store.close();
    assert.deepEqual(tried(SPECS), { results: [other, ...SPECS.slice(1).map(resultOf)], nComputed: 0 });
  });

  it('loses at most one point when it is truncated at any byte', () => {
    // End of the entry of each point.
    const ends = SPECS.map((_, k) => {
      tried(SPECS.slice(0, k + 1));
      return readFileSync(onlyFile()).length;
    });
    const whole = readFileSync(onlyFile());
    for (let length = 0; length < whole.length; length += 7) {
      truncateSync(onlyFile(), length);
      const { results, nComputed } = tried(SPECS);
      assert.equal(nComputed, ends.filter((end) => end > length).length);
      assert.deepEqual(results, SPECS.map(resultOf));
      assert.deepEqual(tried(SPECS).nComputed, 0);
      writeFileSync(onlyFile(), whole);
    }
  });

  it('rejects damaged entries', () => {
    tried(SPECS);
    const bytes = readFileSync(onlyFile());
    for (const at of [bytes.length - 3, 40, 12]) {
      const damaged = Buffer.from(bytes);
      damaged[at] ^= 1;
      writeFileSync(onlyFile(), damaged);
      assert.equal(tried(SPECS).nComputed, 1);
      assert.deepEqual(tried(SPECS).results, SPECS.map(resultOf));
      writeFileSync(onlyFile(), bytes);
    }
    appendFileSync(onlyFile(), Buffer.alloc(4096));
    assert.equal(tried(SPECS).nComputed, 0);
  });

  it('accepts two writers at the same time, each with a separate file, which later runs continue', () => {
    const [one, other] = [0, 1].map(() => openStore({ folder, limit: 1e9 }, 'code'));
    through(one, SPECS.slice(0, 3));
    through(other, SPECS.slice(1));
    one.close();
    other.close();
    assert.equal(storedFiles(folder).length, 2);
    assert.equal(tried(SPECS, { fresh: true }).nComputed, 4);
    assert.equal(storedFiles(folder).length, 2);
  });

  it('stays within its limit, and removes the least recently used entries', () => {
    for (let code = 0; code < 20; code++) {
      tried(SPECS, { code: `code${code}`, limit: 4000 });
      assert.ok(sizeOf(storedFiles(folder)) <= 4000);
    }
    assert.equal(tried(SPECS, { code: 'code19' }).nComputed, 0);
    assert.equal(tried(SPECS, { code: 'code0' }).nComputed, 4);
    assert.ok(readdirSync(path.join(folder, 'points-1')).length < 20, 'empty folders go, too');
  });

  it('works without a writable folder', () => {
    const file = path.join(folder, 'file');
    writeFileSync(file, '');
    assert.equal(tried(SPECS, { folder: file }).nComputed, 4);
    const store = openStore({ folder: file, limit: 1e9 }, 'code');
    through(store, SPECS);
    assert.match(store.problem ?? '', /ENOTDIR|EEXIST/);
    assert.equal(statSync(file).size, 0);
  });
});
