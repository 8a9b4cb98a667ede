/** Runs Python tests of exported methods, and reports each of their functions as a test. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { exportAll } from '../../driver/pytorch/export-all.ts';
import { warmPythonWithOptimizers } from '../warm-python.ts';

const IMPORTED = [
  'test/torch/export',
  'test/torch/export/loops',
  'test/torch/device',
  'templates/pytorch',
  'runtime/host/torch',
];

/** The script runs in `folder`, and can import its modules, the test helpers, the support package and the simulation's modules. */
export async function runPython(script: string, folder: string): Promise<void> {
  const PYTHONPATH = [folder, ...IMPORTED].map((one) => path.resolve(one)).join(path.delimiter);
  const env = { ...process.env, PYTHONPATH };
  execFileSync(await warmPythonWithOptimizers(), [path.resolve(script)], { cwd: folder, env, stdio: 'inherit' });
}

/** `script` writes the errors of the tests in `sources` to errors.json. */
export function pythonTests(script: string, sources: readonly string[]): void {
  const folder = path.resolve(`out/torch-${path.parse(script).name}`);
  let errors: Readonly<Record<string, string>> = {};

  before(async () => {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const text = readFileSync('test/torch/export/loops.syncline', 'utf8');
    const names = text.match(/(?<=^experiment )\w+/gm) ?? [];
    for (const [i, { exported }] of (await exportAll(text)).entries()) {
      assert.ok('python' in exported, JSON.stringify(exported));
      writeFileSync(path.join(folder, `${names[i]}.py`), exported.python);
    }
    await runPython(script, folder);
    errors = JSON.parse(readFileSync(path.join(folder, 'errors.json'), 'utf8'));
  });

  for (const name of sources.flatMap((file) => readFileSync(file, 'utf8').match(/(?<=^def test_)\w+/gm) ?? [])) {
    it(name.replaceAll('_', ' '), () => assert.ok(errors[`test_${name}`] === '', errors[`test_${name}`]));
  }
}
