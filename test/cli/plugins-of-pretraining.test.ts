/**
 * Causes of plugins take part in a diagnosis. Wrong GPUs, language models, divisions and network files of plugins stop
 * a command with a message that names the cause.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inFolder } from './call-cli.ts';

const PLUGIN = `import { defineMachine } from 'syncline/plugin/networks';
import division from './division.ts';
import gpu from './gpu.ts';
import model from './model.ts';
import format from './format.ts';

const changed = ({ kinds: [kind] }, name, fn, change) => ({ ...kind, name, [fn]: (...args) => ({ ...kind[fn](...args), ...change }) });
export default { apiVersion: 1, kinds: [
  changed(gpu, 'slow', 'gpu', { memoryRate: undefined }),
  changed(gpu, 'hot', 'gpu', { efficiency: 53 }),
  changed(model, 'thin', 'model', { blocks: [{ count: 1.5, inner: 8 }] }),
  changed(division, 'wild', 'divide', { zero: 4 }),
  defineMachine({ name: 'box', title: 'Boxes', accelerator: 'hot', gpus: 8, inside: 'switch', bandwidth: 1e11, networkBandwidth: 1e10, sameAs: '', cites: [] }),
  ...format.kinds,
] };
`;

const CASES = [
  [
    'pretrain llama3_8b with parallel(accelerator: slow) on h100(1)',
    '`gpu` of `slow`: expected `memoryRate`, found nothing',
  ],
  ['pretrain llama3_8b with parallel on box(1)', '`gpu` of `hot`: expected <=1 in `efficiency`, found 53'],
  ['pretrain thin with parallel on h100(1)', '`model` of `thin`: expected an integer in `blocks.0.count`, found 1.5'],
  ['pretrain llama3_8b with wild on h100(1)', '`divide` of `wild`: expected (0 | 1 | 2 | 3) in `zero`, found 4'],
  ['allreduce 1 MiB on myKind("./wrong.txt") using ring', 'line 2 of the file: expected a cable, found `1 -> 2`'],
  ['allreduce 1 MiB on myKind("./bare.txt") using ring', 'the file has no bandwidth for the link on line 1'],
];

describe('a cause of a plugin', () => {
  it('is among the causes of a diagnosis, with the extent that fits', () => {
    const files = ['cause.ts', 'slow-log.txt'].map((name) => [name, readFileSync(`templates/plugin/${name}`, 'utf8')]);
    return inFolder(Object.fromEntries(files), async ({ call }) => {
      const { stdout, stderr } = await call(['diagnose', '--plugin', './cause.ts', 'slow-log.txt']);
      assert.match(
        stdout.replace(/\s+/g, ' '),
        /power limit slows the GPUs to [56]\d % of their rate/i,
        stdout + stderr,
      );
    });
  });
});

describe('wrong results of plugins', () => {
  it('are errors of the line that uses them', () => {
    const template = (name: string): string => readFileSync(`templates/plugin/${name}.ts`, 'utf8');
    const files = {
      'plugin.js': PLUGIN,
      'division.ts': template('division'),
      'gpu.ts': template('gpu'),
      'model.ts': template('model'),
      'format.ts': template('networkFormat'),
      'wrong.txt': '0 -- 1 100\r\n1 -> 2\r\n',
      'bare.txt': '0 -- 1\n',
      'a.syncline': CASES.map(([line], i) => `experiment e${i} { ${line} }\n`).join(''),
    };
    return inFolder(files, async ({ call }) => {
      const { code, stdout, stderr } = await call(['check', '--plugin', './plugin.js', 'a.syncline']);
      const lines = (stdout + stderr).split('\n');
      assert.equal(code, 1, lines.join('\n'));
      for (const [i, [, message]] of CASES.entries())
        assert.ok(
          lines.some((line) => line.startsWith(`a.syncline:${i + 1}:`) && line.includes(message)),
          `${message}\n${lines.join('\n')}`,
        );
    });
  });

  it('name the module of a function that is imported from another', () =>
    inFolder({ 'p.js': "import { defineGpu } from 'syncline/plugin';", 'a.syncline': '' }, async ({ call }) => {
      const { stderr } = await call(['check', '--plugin', './p.js', 'a.syncline']);
      assert.match(
        stderr,
        /`syncline\/plugin` has no export `defineGpu`; it is in `syncline\/plugin\/workloads` \(at .*p\.js:1\)/,
      );
    }));
});
