import assert from 'node:assert/strict';
import { numberAt } from '../../../language/editor/number-at.ts';
import { stepNumber } from '../../../runtime/base/units/step-number.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { atCursor } from './editor-harness.ts';

/** The text of the line after steps down or up, until the range of the parameter ends. */
async function stepped(marked: string, n: number): Promise<string | undefined> {
  const { document, position } = await atCursor(marked);
  const found = numberAt(document, position, builtinCatalog);
  if (!found) return undefined;
  // The limits reach the editor as JSON.
  const limits = JSON.parse(JSON.stringify(found.limits));
  let text = document.textDocument.getText(found.range);
  for (let i = 0; i < Math.abs(n); i++) text = stepNumber(text, Math.sign(n), limits)?.text ?? text;
  return text;
}

const experiment = (line: string) => `experiment e {\n  train quadratic() with sgd(lr: 0.1) for 3 steps\n  ${line}\n}`;

describe('the number at the cursor', () => {
  const cases: readonly [string, number, string][] = [
    ['topology p = torus(8, 8, bandwidth: 25 GB|/s)', 1, '26 GB/s'],
    ['topology p = torus(8, 8, bandwidth: 25 GB/s|)', -1, '24 GB/s'],
    ['topology p = torus(|8, 8, bandwidth: 25 GB/s)', -20, '1'],
    ['optimizer o = sgd(lr: 0.5|)', 1, '0.6'],
    ['optimizer o = sgd(lr: 0.5|)', -1, '0.4'],
    ['let x = 0.1|', -1, '0.09'],
    [experiment('seed 2|'), -5, '1'],
    [experiment('repeat 1|'), 1, '2'],
    [experiment('vary lr = [0.1|, 0.5]'), 1, '0.2'],
  ];
  for (const [marked, n, expected] of cases)
    it(`steps ${marked.split('\n').find((line) => line.includes('|'))} by ${n}`, async () =>
      assert.equal(await stepped(marked, n), expected));

  it('knows a minus sign, and is none in other words', async () => {
    const { document, position } = await atCursor('let x = -5|');
    assert.equal(numberAt(document, position, builtinCatalog)?.isNegated, true);
    assert.equal(await stepped('let si|ze2 = 3', 1), undefined);
  });
});
