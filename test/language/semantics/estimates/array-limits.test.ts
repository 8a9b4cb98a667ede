import assert from 'node:assert/strict';
import { memoryOfMachine, useMemoryOfMachine } from '../../../../runtime/base/numbers/machine-memory.ts';
import { analyze } from '../../marks.ts';

describe('the memory check', () => {
  const before = memoryOfMachine();
  beforeEach(() => useMemoryOfMachine(() => 64e9));
  afterEach(() => {
    useMemoryOfMachine(() => before);
    delete process.versions.electron;
  });

  async function warningOf(line: string): Promise<string> {
    const { issues } = await analyze(
      `optimizer listing { state old = [zeros() for k in 1 .. 800]\nx = x - old[0] }\nexperiment e { train ${line} for 2 steps }`,
    );
    assert.deepEqual(
      issues.filter(({ severity }) => severity === 'error'),
      [],
    );
    const found = issues.find(({ code }) => code === 'train/memory');
    return found ? `${found.message}; ${found.hint}` : '';
  }
  const oneArray = (nWorkers: number) =>
    `quadratic(dimension: 1_000_000) with localSgd(0.1, period: 2) across workers(${nWorkers})`;
  const manyArrays = (dimension: number) => `quadratic(dimension: ${dimension}) with listing`;

  it('allows large arrays in Node', async () => {
    assert.deepEqual([await warningOf(oneArray(400)), await warningOf(manyArrays(999_000))], ['', '']);
  });

  // PartitionAlloc stops at about 2 GiB (Electron pull request 52923), and the allocator of V8's sandbox at 8 GiB.
  it('knows the limits of Electron, and says what to do instead', async () => {
    process.versions.electron = '37.0.0';
    assert.equal(await warningOf(oneArray(260)), '');
    assert.match(await warningOf(oneArray(300)), /one array of 2.4 GB.*at most 2.15 GB.*`syncline run` in a terminal/);
    assert.match(
      await warningOf(manyArrays(1_000_000)),
      /VS Code gives a run at most 8.59 GB.*`syncline run` in a terminal/,
    );
  });
});
