import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import type { Experiment } from '../../../runtime/api/plan.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { hasSamePoints } from '../../../runtime/report/results/same-points.ts';

const analyze = createAnalyzer(builtinCatalog, async () => undefined);
const FILE = `
topology pod = torus(4, 4, bandwidth: 16 GB/s)
experiment e "Title" {
  let buffer = 2 * size
  allreduce buffer on pod using alg
  vary size = [1 MiB, 2 MiB]
  vary alg = [ring, multitree]
  let speedup = time[alg: ring] / time
  chart line(x: size, y: time, series: alg)
  expect speedup >= 1
}
`;

async function experimentOf(text: string): Promise<Experiment> {
  const { planned, issues } = await analyze(text, 'file:///a.syncline');
  assert.ok(planned, JSON.stringify(issues));
  return planned.plan.experiments[0];
}

/** Replacements in the file, and whether the points stay the same. */
const EDITS: readonly (readonly [found: string, by: string, isSame: boolean])[] = [
  ['"Title"', '"Another"', true],
  ['y: time', 'y: busBandwidth', true],
  ['speedup >= 1', 'speedup >= 2', true],
  ['let speedup = ', 'let speedup = 2 * ', true],
  ['  vary size', '  // A comment.\n\n  vary size', true],
  ['torus(4, 4, bandwidth: 16 GB/s)', 'torus(4,4,\n  bandwidth: 16 GB/s)', true],
  ['on pod', 'on torus(4, 4, bandwidth: 128 Gbps)', true],
  ['16 GB/s', '8 GB/s', false],
  ['2 * size', '3 * size', false],
  ['[ring, multitree]', '[ring, multitree, direct]', false],
  ['  expect', '  fidelity packet\n  expect', false],
];

describe('an edited experiment', () => {
  for (const [found, by, isSame] of EDITS)
    it(`${isSame ? 'has the same' : 'has other'} points with ${JSON.stringify(by)}`, async () => {
      const edited = FILE.replace(found, by);
      assert.notEqual(edited, FILE);
      assert.equal(hasSamePoints(await experimentOf(FILE), await experimentOf(edited)), isSame);
    });
});
