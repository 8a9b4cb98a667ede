/** The folder of `--out` with results of another file, of a killed command, and with earlier exports. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { bundle } from '../bundles.ts';

describe('other results in the folder of --out', () => {
  let top: string;
  const at = (name: string): string => path.join(top, name);
  const syncline = (cwd: string, command: string) =>
    spawnSync(process.execPath, [bundle('cli.cjs'), ...command.split(' ')], { cwd: at(cwd), encoding: 'utf8' });
  before(() => {
    top = mkdtempSync(path.join(tmpdir(), 'syncline-other-'));
    for (const folder of ['a', 'b']) {
      mkdirSync(at(folder));
      writeFileSync(at(`${folder}/s.syncline`), 'experiment main { train quadratic([1]) with sgd(0.1) for 2 steps }');
    }
  });
  after(() => rmSync(top, { recursive: true, force: true }));

  it('are kept from another file of the same name, and are named when they are out of date', () => {
    assert.equal(syncline('a', 'run s.syncline --out ../o --format csv').status, 0);
    assert.equal(syncline('b', 'run s.syncline --out ../o').status, 2);
    assert.match(syncline('', 'run a/s.syncline --out o').stderr, /from an earlier run: .*main\.csv/);
    copyFileSync(at('o/main.jsonl'), at('o/main.unfinished'));
    assert.match(syncline('', 'report o').stderr, /main\.unfinished/);
    renameSync(at('o/main.jsonl'), at('o/main.unfinished'));
    assert.equal(syncline('', 'run b/s.syncline --out o').status, 2);
  });
});
