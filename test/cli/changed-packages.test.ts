/** A continued run never mixes the results of two versions of a plugin package. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { decodeRecords } from '../../runtime/base/records/decode.ts';
import { packageHashes } from '../../runtime/host/runs/package-hashes.ts';
import { IS_EXHAUSTIVE, itLong } from '../size.ts';
import { inProject, type Project, study } from './in-project.ts';

const PACKAGE = 'node_modules/gauge';
const pluginOf = (factor: number): string => `import { defineMetric, definePlugin } from 'syncline/plugin';
import base from './base.cjs';
const gauge = defineMetric({ name: 'gauge', summary: 'A gauge.', doc: 'A gauge.', cites: [], unit: '', params: {}, examples: ['gauge'], needs: () => [], measure: () => ${factor} * base });
export default definePlugin({ apiVersion: 1, kinds: [gauge] });`;

function install({ path: root, write }: Project): void {
  for (const folder of [PACKAGE, 'node_modules/solver']) mkdirSync(path.join(root, folder), { recursive: true });
  write(`${PACKAGE}/package.json`, '{ "type": "module", "main": "index.js", "dependencies": { "solver": "*" } }');
  write(`${PACKAGE}/index.js`, pluginOf(1));
  write(`${PACKAGE}/base.cjs`, "module.exports = require('./base.json');");
  write(`${PACKAGE}/base.json`, '1');
  write('node_modules/solver/package.json', '{ "version": "1.0.0" }');
  write('syncline.config.json', '{ "plugins": ["gauge"] }');
}

/** Leaves a cancelled run with one of two results. Its file is edited, so that it continues in a copy. */
async function runHalf({ call, run, store, write }: Project): Promise<void> {
  await call(['trust', '.']);
  const whole = await run(study('measure gauge()  repeat 2'), '--out', 'out');
  const file = store.fileOf(whole.id, 'jsonl');
  writeFileSync(file, `${readFileSync(file, 'utf8').split('\n', 2).join('\n')}\n`);
  store.end({ ...whole, state: 'cancelled', runs: { done: 1, total: 2 } });
  write('study.syncline', study());
}

async function assertContinued({ call, store, path: root }: Project, notice: RegExp, value: number): Promise<void> {
  assert.match((await call(['runs', 'continue'])).stderr, notice);
  for (const file of [store.fileOf(store.list()[0].id, 'jsonl'), path.join(root, 'out/study.jsonl')]) {
    const results = decodeRecords(readFileSync(file, 'utf8')).filter((record) => record.type === 'summary');
    assert.deepEqual(
      results.map(({ metrics }) => metrics.gauge),
      [value, value],
    );
  }
}

describe('a changed plugin package', () => {
  itLong('makes an unfinished and a finished run start again, once', () =>
    inProject(async (project) => {
      install(project);
      await runHalf(project);
      project.write(`${PACKAGE}/index.js`, pluginOf(100));
      await assertContinued(project, /: node_modules\/gauge has changed, so/, 100);
      await assertContinued(project, /reuses 2 results/, 100);
      project.write(`${PACKAGE}/base.json`, '20');
      await assertContinued(project, /: node_modules\/gauge has changed, so/, 2000);
    }),
  );

  (IS_EXHAUSTIVE ? it : it.skip)('is noticed through a link', () =>
    inProject(async (project) => {
      install(project);
      const [link, linked] = [PACKAGE, 'linked'].map((name) => path.join(project.path, name));
      renameSync(link, linked);
      symlinkSync(linked, link, 'junction');
      await runHalf(project);
      project.write('linked/index.js', pluginOf(100));
      await assertContinued(project, /: linked\/index.js has changed, so/, 100);
    }),
  );

  it('has another hash after an upgrade of a dependency, but not after a new installation', () =>
    inProject(async (project) => {
      const hashes = () =>
        packageHashes(path.join(project.path, 'study.syncline'), [{ path: PACKAGE, role: 'plugin', hash: '' }]);
      install(project);
      const before = hashes();
      project.write('node_modules/solver/package.json', '{ "version": "1.10.0" }');
      assert.notDeepEqual(hashes(), before);
      install(project);
      assert.deepEqual(hashes(), before);
    }));
});
