import assert from 'node:assert/strict';
import { inFolder } from '../cli/call-cli.ts';
import { documentOf, services } from './editor/editor-harness.ts';
import { analyze } from './marks.ts';

const on = (name: string, network: string, algorithm = 'ring'): string =>
  `experiment ${name} {\n  allreduce size on ${network} using ${algorithm}\n  vary size = [1 MiB, 2 MiB]\n}\n`;
const GOOD = on('good', 'h100(1)');
const TOO_LARGE = 'experiment tooLarge {\n  pretrain llama3_70b with parallel on h100(1)\n}\n';

describe('an error stops only the experiments that use what is wrong', () => {
  for (const [name, text, ...expected] of [
    ['a model that does not fit', GOOD + TOO_LARGE, 'good'],
    ['a declaration', `let n = 2 GB + 1 s\ntopology pod = h100(n)\n${on('user', 'pod')}${GOOD}`, 'good'],
    ['a value that is only out of range', `topology pod = h100(0)\n${on('user', 'pod')}${GOOD}`, 'good'],
    ['a constant that an axis hides', `let size = nothing\n${GOOD}`, 'good'],
    [
      'a name that is declared twice',
      `topology pod = h100(1)\ntopology pod = h100(2)\n${on('user', 'pod')}${GOOD}`,
      'good',
    ],
    ['an experiment that is declared twice', GOOD + GOOD + on('other', 'h100(1)'), 'other'],
    ['an unfinished line', `${on('before', 'h100(1)')}${on('bad', 'h100(1', '')}${GOOD}`, 'before', 'good'],
    ['a brace too many', `${GOOD}${on('bad', 'h100(1)').replace(']\n', ']\n}\n  expect time < 1 s\n')}`, 'good'],
    ['a misspelt keyword', `${on('user', 'h100(1)', 'direct')}${GOOD}algoritm direct = ring\n`, 'good'],
    ['a missing import', `import { pod } from "./none.syncline"\n${on('user', 'pod')}${GOOD}`, 'good'],
    [
      'a wrong algorithm',
      `algorithm idle { chunks 1 step { copy 0 from 0 to 1 } }\n${on('user', 'h100(1)', 'idle')}${GOOD}`,
      'good',
    ],
  ]) {
    it(name, async () => {
      const { planned, partial } = await analyze(text);
      assert.equal(planned, undefined);
      assert.deepEqual(
        partial?.planned.plan.experiments.map((one) => one.name),
        expected,
      );
    });
  }

  it('the others keep their hints and lenses', async () => {
    const document = await documentOf(GOOD + TOO_LARGE);
    const textDocument = { uri: String(document.uri) };
    const range = { start: { line: 0, character: 0 }, end: { line: 9, character: 0 } };
    const hints = await services.lsp.InlayHintProvider?.getInlayHints(document, { textDocument, range });
    assert.match(String(hints?.map(({ label }) => label)), /time ≥/);
    const lenses = await services.lsp.CodeLensProvider?.provideCodeLens(document, { textDocument });
    assert.deepEqual(
      lenses?.map(({ command }) => command?.title.replace(/^\S+\s(?=Run)/, '')),
      ['Run (2 points)', 'Run'],
    );
  });

  it('the others run by name, while the whole file does not', () =>
    inFolder({ 'both.syncline': GOOD + TOO_LARGE }, async ({ call }) => {
      const codeOf = async (...args: string[]) => (await call([args[0], 'both.syncline', ...args.slice(1)])).code;
      assert.equal(await codeOf('run', 'good'), 0);
      assert.equal(await codeOf('run', 'good', '--set', 'size=4 MiB'), 0);
      assert.deepEqual([await codeOf('run', 'tooLarge'), await codeOf('check')], [1, 1]);
      const { code, stdout, stderr } = await call(['run', 'both.syncline']);
      assert.deepEqual([code, stdout], [1, '']);
      assert.match(stderr, /without errors to run it: `good`\n$/);
    }));
});
