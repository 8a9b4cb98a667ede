/** Every method that the manual writes out has a claim that holds, and that fails if the method does nothing. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';
import { examplesOf, partsOf } from '../scripts/site/examples-of-page.ts';
import { pagesIn, piecesOf, synclineOf } from '../scripts/site/markdown.ts';
import { assertClaims } from './examples/assert-claims.ts';
import { plannedFile } from './examples/planned-file.ts';

/** The first and last statement that take away the effect of a body. */
const DISABLING: Readonly<Record<string, readonly [string, string]>> = {
  optimizer: ['state frozenWeights = x', 'x = frozenWeights'],
  compressor: ['', 'result = 0 * result'],
  aggregator: ['', 'result = 0 * result'],
  schedule: ['', 'result = 0'],
};
const DECLARATION = new RegExp(`^(${Object.keys(DISABLING).join('|')}) (\\w+)[^\\n]*?\\{`, 'm');

/** How to train with the methods of the syntax reference and the README, and with those whose experiment needs PyTorch or the editor. */
const USES: Readonly<Record<string, string>> = {
  'statements.md plain': 'plain',
  'statements.md oneBit': 'sgd(0.1) across workers(4, compressor: oneBit, errorFeedback: true)',
  'statements.md middle': 'sgd(0.1) across workers(4, aggregator: middle)',
  'statements.md root': 'sgd(0.2, schedule: root)',
  'README.md localSteps': 'localSteps(0.1) across workers(4)',
  'extension-page.md localSteps': 'localSteps(0.1) across workers(4)',
  'export-to-pytorch.md rounds': 'rounds(sgd(0.1), period: 10) across workers(4)',
  // Their planted mistakes do not keep them from learning, which is the point of that tutorial.
  'test-a-method.md tracking': 'tracking(0.1) on ring(4, bandwidth: 1 GB/s)',
  'test-a-method.md myAdam': 'myAdam(0.2)',
};

describe('the methods of the manual', () => {
  // The pages of built-in kinds show their texts, which test/conformance/texts.test.ts compares with the kinds.
  for (const page of ['README.md', ...pagesIn('docs')].filter((name) => !/reference\/\w+\//.test(name))) {
    const markdown = readFileSync(page, 'utf8');
    for (const declaration of piecesOf(markdown).flatMap((piece) => partsOf(synclineOf(piece) ?? ''))) {
      const [head, category, name] = DECLARATION.exec(declaration) ?? [];
      if (!head) continue;
      it(`${page}: \`${name}\` learns`, async () => {
        const use = USES[`${page.split('/').at(-1)} ${name}`];
        const text = use
          ? `${declaration}\nexperiment e {\ntrain quadratic([1, 4]) with ${use} for 400 steps\nexpect loss < 1e-3\n}`
          : examplesOf(markdown).find((example) => example.text.includes(declaration))?.text;
        assert.ok(text, 'no experiment uses it');
        assertClaims(await plannedFile(text), builtinCatalog);
        const [first, last] = DISABLING[category];
        const disabled = declaration.replace(head, `${head}\n${first}\n`).replace(/\}$/, `\n${last}\n}`);
        const planned = await plannedFile(text.replace(declaration, disabled));
        assert.throws(() => assertClaims(planned, builtinCatalog), /: measured /, 'no claim needs it to learn');
      });
    }
  }
});
