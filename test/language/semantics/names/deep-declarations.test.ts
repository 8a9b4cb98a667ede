import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../../language/analyze.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { analyze } from '../../marks.ts';

const LENGTH = 3_000;
const chain = (first: string): string[] => [
  `let c0 = ${first}`,
  ...Array.from({ length: LENGTH }, (_, i) => `let c${i + 1} = c${i} + 1`),
];
const USE = `experiment e { allreduce c${LENGTH} * 1 MB on ring(4, bandwidth: 1 GB/s) using ring\n seed c${LENGTH} }`;

describe('3,000 constants that each use the one before', () => {
  it('have their value if they are written in reverse order', async () => {
    const { issues, planned } = await analyze([USE, ...chain('1').reverse()].join('\n'));
    assert.deepEqual([issues, planned?.plan.experiments[0].seed], [[], LENGTH + 1]);
  });

  it('have their value in a file that imports them', async () => {
    const withImport = createAnalyzer(builtinCatalog, async () => chain('1').join('\n'));
    const { issues, planned } = await withImport(`import "./chain.syncline"\n${USE}`, 'memory:/uses.syncline');
    assert.deepEqual([issues, planned?.plan.experiments[0].seed], [[], LENGTH + 1]);
  });

  it('have one error if the first uses the last', async () => {
    const { issues } = await analyze(chain(`c${LENGTH}`).join('\n'));
    assert.deepEqual(
      issues.map(({ code }) => code),
      ['name/cycle'],
    );
  });
});
