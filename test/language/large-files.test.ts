/** Data files that a plan names by address and hash, from the check to the threads of a run. */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { pathToFileURL } from 'node:url';
import { type FileSystemProvider, URI } from 'langium';
import { readImported, readImportedBytes, readImportedFolder } from '../../driver/read-imported.ts';
import { createAnalyzer } from '../../language/analyze.ts';
import { createDataReader } from '../../language/data-reader.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { referencesIn, referenceText } from '../../runtime/base/files/large-files.ts';
import { encodeRecord } from '../../runtime/base/records/encode.ts';
import { loadLargeFiles } from '../../runtime/host/files/load-large-files.ts';
import { runOnWorkers } from '../../runtime/host/threads/run-on-workers.ts';
import { createExpansion } from '../../runtime/operations/expand.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { bundle } from '../bundles.ts';

const N = 1100;

/** An IDX file of bytes. */
function idx(shape: readonly number[], at: (i: number) => number): Buffer {
  const head = Buffer.from([0, 0, 8, shape.length, ...shape.flatMap((side) => [0, 0, side >> 8, side & 255])]);
  const length = shape.reduce((a, b) => a * b);
  return Buffer.concat([head, new Uint8Array(length).map((_, i) => at(i))]);
}

describe('a large data file', () => {
  const analyze = createAnalyzer(builtinCatalog, readImported, readImportedBytes, readImportedFolder);
  let folder: string;
  let images: Buffer;

  async function experimentIn(place: string): Promise<Experiment> {
    const data = 'fromArrays("./x.idx", labels: "./y.idx", judged: judged)';
    const text = `experiment e {\n  train softmaxRegression(${data}, batch: 2) with sgd(0.01) for 2 steps\n  vary judged = [0, 5]\n  repeat 2\n}`;
    const { planned, issues } = await analyze(text, pathToFileURL(`${folder}/${place}/main.syncline`).href);
    assert.deepEqual(issues, []);
    return planned!.plan.experiments[0];
  }

  before(() => {
    folder = mkdtempSync(`${tmpdir()}/syncline-large-`);
    mkdirSync(`${folder}/here`);
    images = idx([N, 64, 64], (i) => i % 251);
    writeFileSync(`${folder}/here/x.idx`, images);
    writeFileSync(
      `${folder}/here/y.idx`,
      idx([N], (i) => i % 2),
    );
    cpSync(`${folder}/here`, `${folder}/there`, { recursive: true });
  });
  after(() => rmSync(folder, { recursive: true }));

  it('is in the plan by address and hash, and in the ids of points by its hash alone', async () => {
    const [here, there] = [await experimentIn('here'), await experimentIn('there')];
    assert(JSON.stringify(here).length < 20_000);
    assert.equal(referencesIn(here)[0].hash, createHash('sha256').update(images).digest('hex'));
    assert.equal(createExpansion(here).specAt(0, 0).id, createExpansion(there).specAt(0, 0).id);
  });

  it('gives threads the same results, which say what was taken', async () => {
    const experiment = await experimentIn('here');
    const alone = [...runExperiment(experiment, builtinCatalog)].map(encodeRecord).join('');
    assert.match(alone, /data: 880 training and 220 test samples of 64 x 64 numbers, 2 classes/);
    let text = '';
    const options = { jobs: 2, workerPath: bundle('worker.cjs'), execArgv: [] };
    for await (const lines of runOnWorkers(experiment, options)) text += lines;
    assert.equal(text, alone);
  });

  it('is read by a run, which refuses another content', async () => {
    const named = (name: string, hash: string) =>
      referenceText({ hash, form: 'text', uri: pathToFileURL(`${folder}/${name}`).href });
    mkdirSync(`${folder}/texts`);
    writeFileSync(`${folder}/texts/a b#.txt`, 'text');
    await loadLargeFiles(named('texts', createHash('sha256').update('text\n').digest('hex')));
    await assert.rejects(loadLargeFiles(named('texts', '0')), /has changed since the experiment was checked/);
    await assert.rejects(loadLargeFiles(named('gone.txt', '0')), /there is no file/);
  });

  it('is not decoded again at a key, and a folder is not read again', async () => {
    let nReads = 0;
    const read = createDataReader({
      readBinary: async () => images,
      readFile: async () => `read ${++nReads}`,
      readDirectory: async () => [{ uri: URI.parse('file:///texts/a'), isFile: true, isDirectory: false }],
    } as unknown as FileSystemProvider);
    for (const form of [{ isBinary: true, isLarge: true }, { takesFolder: true }]) {
      const first = await read('file:///texts', form);
      assert.equal(await read('file:///texts', form, first), first);
    }
    assert.equal(nReads, 1);
  });
});
