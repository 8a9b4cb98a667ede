/** Exported random programs have the values of the independent evaluator. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { exportAll } from '../driver/pytorch/export-all.ts';
import { PLACES, type Place, randomProgram } from '../evaluator/programs.ts';
import { seededStream } from '../seeded.ts';
import { bySize } from '../size.ts';
import { warmPythonWithOptimizers } from './warm-python.ts';

const FOLDER = path.resolve('out/torch-programs');
const N_PROGRAMS = bySize({ reduced: 5, complete: 20, exhaustive: 300 });

/** Each of the two steps starts at 0, and adds its result to all weights. */
const INPUTS = [
  [0, 0, 0],
  [0, 0, 0],
];
const PLACE: Place = { ...PLACES['an optimizer'], isExported: true, predict: (resultAt) => [1, 2].map(resultAt) };

describe('exported random programs', () => {
  it('agree with the independent evaluator', async () => {
    rmSync(FOLDER, { recursive: true, force: true });
    mkdirSync(FOLDER, { recursive: true });
    const programs = Array.from({ length: N_PROGRAMS }, (_, i) => randomProgram(seededStream(`export ${i}`), PLACE));
    for (const [index, { main }] of programs.entries()) {
      const [{ exported }] = await exportAll(main);
      assert.ok('python' in exported, `${JSON.stringify(exported)}\n${main}`);
      writeFileSync(path.join(FOLDER, `case${index}.py`), exported.methodOnly);
    }
    writeFileSync(path.join(FOLDER, 'cases.json'), JSON.stringify(programs.map(() => ({ inputs: INPUTS }))));
    execFileSync(await warmPythonWithOptimizers(), ['test/torch/differential/run_cases.py', FOLDER, '1']);
    const results: (number[][] | string)[] = JSON.parse(readFileSync(path.join(FOLDER, 'rank0.json'), 'utf8'));
    const failures = programs.flatMap(({ main, expected }, index) => {
      const steps = results[index];
      const found = typeof steps === 'string' ? steps : steps.map(([weight]) => weight).join();
      return found === expected.join() ? [] : `case${index}.py: expected ${expected}, found ${found}\n${main}`;
    });
    assert.ok(failures.length === 0, failures.join('\n'));
  });
});
