/** What users of PyTorch and NCCL write first gets one error, and a safe fix if it has one meaning. */
import assert from 'node:assert/strict';
import { complete, labels } from '../editor/editor-harness.ts';
import { analyze, expectIssues } from '../marks.ts';

const inExperiment = (...lines: readonly string[]): string => `experiment e {\n${lines.join('\n')}\n}`;

describe('first guesses', () => {
  it('may write a rate in bits as `Gb/s` or `Gbit/s`', async () => {
    for (const prefix of 'kMGTPE')
      for (const unit of ['b/s', 'bit/s']) {
        const { planned } = await analyze(
          inExperiment(`allreduce 1 MB on ring(4, bandwidth: 8 ${prefix}${unit}) using ring`),
        );
        const bytesPerSecond = 1000 ** ('kMGTPE'.indexOf(prefix) + 1);
        assert.ok(JSON.stringify(planned?.plan).includes(`"bandwidth":{"op":"literal","value":${bytesPerSecond}}`));
      }
  });

  it('get a safe fix for the names of NCCL and its tests', async () => {
    const { issues } = await analyze(
      inExperiment(
        'allreduce size on h100(2) using nccl(algo: Tree, proto: p)',
        'vary p = [LL, LL128, Simple]',
        'vary size = [1 kB, 1 MB]',
        'chart line(x: size, y: busbw)',
        'let rate = algbw',
      ),
    );
    assert.deepEqual(
      issues.map(({ fixes }) => fixes?.[0].isCertain && fixes[0].replacement),
      ['algorithm', 'protocol', 'busBandwidth', 'algBandwidth'],
    );
  });

  it('get one error for an unknown argument that takes an axis', () =>
    expectIssues(`
      experiment e {
        train quadratic([1]) with sgd(lr: 1, compression: c) across workers(2) for 10 steps
                                             ^^^^^^^^^^^ name/unknown workers(compressor: …)
        vary c = [none, fp16, topK(0.01)]
      }
    `));

  it('lead from `plan` to `pretrain`, and from `mnist` to a data set', async () => {
    const hintsOf = async (line: string) => (await analyze(inExperiment(line))).issues.map(({ hint }) => hint).join();
    assert.match(await hintsOf('plan llama3_8b on h100(nodes: 8) with fsdp'), /`pretrain`/);
    assert.match(await hintsOf('train mlp(mnist, hidden: 8) with sgd(0.1) for 9 steps'), /`digits`/);
  });

  it('are warned of an algorithm of NCCL that the collective ignores', () =>
    expectIssues(`
      experiment ignored { allgather 1 MiB on h100(2) using nccl(algorithm: Tree) }
                                                                 ^^^^^^^^^^^^^^^ warning argument/no-effect only for an all-reduce
      experiment used { allreduce 1 MiB on h100(2) using nccl(algorithm: Tree) }
    `));

  it('find `features` early in the completion of a problem', async () => {
    const loss = 'problem own(data: dataset) {\n  state w = zeros(4)\n  let rows = |\n}';
    assert.ok((await labels(loss)).slice(0, 10).includes('features'));
  });

  it('complete a written optimizer with its required arguments', async () => {
    const items = await complete(
      `optimizer mine(lr: positive, decay: real = 0) {\n  x -= lr * gradient\n}\n${inExperiment(
        'train quadratic([1]) with method for 9 steps',
        'vary method = [sgd(0.1), |]',
      )}`,
    );
    assert.match(JSON.stringify(items.find(({ label }) => label === 'mine')), /"mine\(\$\{1:lr\}\)"/);
  });
});
