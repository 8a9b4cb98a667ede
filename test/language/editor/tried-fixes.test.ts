/** Every quick fix that the editor offers is applied, and the result is checked by other services than those that tried it. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { bySize, sample } from '../../size.ts';
import { edit } from '../mutations.ts';
import { errorsIn, offeredFor } from './offered-fixes.ts';

const inExperiment = (lines: string): string => `experiment e {\n  ${lines.replaceAll('\n', '\n  ')}\n}\n`;

describe('quick fixes for a single mistake', () => {
  const PRETRAIN = 'pretrain llama3_8b with';
  const NETWORK = 'train network([dense(49, 8), %, dense(8, 10)], data: digits) with sgd(lr: 0.1) for 5 steps';
  const ADAM = 'train quadratic(4) with adam(lr: rate)';
  for (const [lines, ...expected] of sample(
    [
      ['allreduce 64 MiB on H100(nodes: 4) using nccl', 'Replace by `h100` (safe)'],
      ['pretrain llama3_8B with parallel(zero: 3) on h100(1)', 'Replace by `llama3_8b` (safe)'],
      ['train quadratic(4) with AdamW(lr: 0.1) for 10 steps', 'Replace by `adamw(lr: 0.1)` (safe)'],
      [`${PRETRAIN} parallel(zero: 3, micro_batch: 1) on h100(1)`, 'Replace by `microBatch` (safe)'],
      [`${PRETRAIN} parallel(tp: 8) on h100(1)`, 'Replace by `tensor` (safe)'],
      [`${PRETRAIN} parallel(tensor: 8, pipeline_model_parallel_size: 2) on h100(2)`, 'Replace by `pipeline` (safe)'],
      [`${PRETRAIN} parallel(tensor: 8, dp: 1) on h100(1)`, 'Remove `dp: 1`'],
      [`${PRETRAIN} parallel(tensor: 8, tp: 8) on h100(1)`],
      [`${PRETRAIN} parallel(zero: 3) on h100(1)\nexpect fits`, 'Replace by `freeMemory >= 0 B`'],
      [`${PRETRAIN} adamw on h100(1)`],
      ['allreduce 64 MiB on h100(gpus: 32) using nccl', 'Replace by `nodes: 4`'],
      ['allreduce 64 MiB on h100(4, gpus: 32) using nccl', 'Replace by `gpus: 8`'],
      ['allreduce 1 MiB on h100(1) using nccl\nlet squashed = tanh(1)'],
      ['allreduce 1 MiB on h100(1) using nccl\nexpect good'],
      ['allreduce 1 MiB on h100(1) using nccl\nchart line(x: size, y: time)', 'Write `vary size = [1 MiB]`'],
      [NETWORK.replace('%', 'tanh'), 'Replace by `activation(tanh)`'],
      [`${ADAM} for 100 steps\nsearch rate = 1e-4 .. 1 log`, 'Add `minimize loss within 60 runs`'],
      [`${ADAM} until loss < 1 within 9 steps\nsearch rate = 1e-4 .. 1 log`, 'Add `minimize steps within 60 runs`'],
    ],
    2,
  )) {
    it(lines, async () => {
      const offered = await offeredFor(inExperiment(lines));
      assert.deepEqual(
        offered.map(({ title }) => title).filter((title) => !title.startsWith('Add `vary')),
        expected,
      );
      for (const { after } of offered) assert.deepEqual(await errorsIn(after), [], after);
    });
  }

  for (const division of ['parallel', 'parallel(tensor: 4, pipeline: 4)', 'parallel(2, zero: 0)']) {
    it(`write a division that fits instead of ${division}`, async () => {
      const [{ after }] = await offeredFor(inExperiment(`pretrain llama3_70b with ${division} on h100(nodes: 4)`));
      assert.deepEqual(await errorsIn(after), [], after);
    });
  }

  it('correct a misspelt name although that brings the next error to light', async () => {
    const [first] = await offeredFor(inExperiment('allreduce 1 MiB on tours(4, 4) using ring'));
    assert.equal(first.title, 'Replace by `torus`');
  });

  it('are offered although an imported file cannot be read', async () => {
    const text = `import "./unreadable.syncline"\n${inExperiment('allreduce 1 MiB on h100(1) usin nccl')}`;
    assert.ok((await offeredFor(text)).some(({ after }) => after.includes('using nccl')));
  });

  it('complete a short beginning of a name only if that causes no error', async () => {
    const titlesFor = async (type: string): Promise<string[]> => {
      const body = 'node gpu[gpus]\nlink gpu[0] <-> gpu[1] (bandwidth: 25 GB/s)';
      return (await offeredFor(`topology pair(gpus: ${type} = 2) {\n${body}\n}`)).map(({ title }) => title);
    };
    assert.deepEqual(await titlesFor('to'), []);
    assert.deepEqual(await titlesFor('co'), ['Replace by `count`']);
  });
});

describe('quick fixes for random mistakes in examples', () => {
  const blocksOf = (page: string): string[] =>
    [...readFileSync(page, 'utf8').matchAll(/^```syncline\n([\s\S]*?)^```/gm)].map(([, text]) => text);
  const texts = [
    ...['reference/language', 'reference/guide-for-models', 'guides/search', 'guides/plan-a-training'].flatMap((page) =>
      blocksOf(`docs/${page}.md`),
    ),
    ...['getting-started', 'byzantine', 'search'].map((name) => readFileSync(`examples/${name}.syncline`, 'utf8')),
  ].filter((text) => !text.includes('"./'));

  const MISSPELLINGS: readonly ((word: string, other: string) => string)[] = [
    (word) => word.toUpperCase(),
    (word) => word.slice(0, -1),
    (word) => word.slice(1),
    (word) => `${word}s`,
    (word) => word.replace(/(.)(.)$/, '$2$1'),
    (_, other) => other,
  ];
  const misspelt = fc
    .tuple(fc.nat(), fc.nat(), fc.constantFrom(...MISSPELLINGS))
    .map(([a, b, change]) => (text: string) => {
      const words = [...text.matchAll(/\b[a-z]\w+/g)];
      const [{ 0: word, index }, [other]] = [words[a % words.length], words[b % words.length]];
      return text.slice(0, index) + change(word, other) + text.slice(index + word.length);
    });

  it('remove their error and cause no other', async () => {
    const numRuns = Number(process.env.SYNCLINE_MISTAKES ?? bySize({ reduced: 10, complete: 10, exhaustive: 100 }));
    let nFixes = 0;
    const check = async (text: string, mistake: (text: string) => string): Promise<void> => {
      const wrong = mistake(text);
      const offered = await offeredFor(wrong);
      const before = offered.length > 0 ? await errorsIn(wrong) : [];
      for (const { title, diagnostic, after } of offered) {
        nFixes++;
        // An unknown name hides that its call lacks an argument, which a likely replacement may bring to light.
        const wasHidden = (error: string): boolean =>
          diagnostic.code === 'name/unknown' && error.startsWith('argument/missing') && !before.includes(error);
        // A file that ends within a call also lacks its arguments, and the ends of the blocks around it.
        const wasCutOff = (error: string): boolean =>
          String(diagnostic.message).startsWith('expected `)`, found the end of the file') &&
          /^(argument\/missing|syntax: expected `}`)/.test(error);
        const now = (await errorsIn(after)).filter((error) => !wasHidden(error) && !wasCutOff(error));
        const nLeft = before.length - (diagnostic.severity === 1 ? 1 : 0);
        assert.ok(now.length <= nLeft, `${title} for "${diagnostic.message}" leaves\n${now.join('\n')}\nin\n${after}`);
      }
    };
    await fc.assert(fc.property(fc.constantFrom(...texts), fc.oneof(misspelt, edit), check), {
      numRuns,
      endOnFailure: true,
    });
    assert.ok(nFixes > numRuns / 10, `${nFixes} fixes`);
  });
});
