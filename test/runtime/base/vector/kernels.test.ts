/** Lints the AssemblyScript kernels. Biome cannot parse decorators of functions, so it gets copies without them. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { inFolder } from '../../../cli/call-cli.ts';

const KERNELS = 'runtime/base/vector/kernels';
/** Older files that break a rule. Do not add new files. */
const EXEMPT = ['exponentials.ts', 'gossip.ts', 'sparse-linear.ts'];
/** In AssemblyScript, `==` does not convert its operands, and `isFinite` is a generic built-in function. */
const CONFIGURATION = { linter: { rules: { suspicious: { noDoubleEquals: 'off', noGlobalIsFinite: 'off' } } } };

describe('the sources of the vector kernels', () => {
  it('pass the linter', () => {
    const names = readdirSync(KERNELS).filter((name) => !EXEMPT.includes(name));
    const copies = names.map((name) => [name, readFileSync(`${KERNELS}/${name}`, 'utf8').replaceAll('@inline ', '')]);
    return inFolder({ ...Object.fromEntries(copies), 'biome.json': JSON.stringify(CONFIGURATION) }, async (folder) => {
      const command = [path.resolve('node_modules/@biomejs/biome/bin/biome'), 'lint', '--error-on-warnings', ...names];
      const { status, stderr } = spawnSync(process.execPath, command, { cwd: folder.path, encoding: 'utf8' });
      assert.equal(status, 0, stderr);
    });
  });
});
