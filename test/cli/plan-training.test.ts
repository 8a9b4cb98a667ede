import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { inFolder } from './call-cli.ts';

const PLAN = ['plan-training', 'Llama3-8B', '--on', 'h100(1)', '--tokens', '100B'];

const OTHER = 'experiment e { pretrain llama3_8b with parallel(tensor: 2, batch: 512) on h100(1) }';

const NVIDIA = `experiment e {
  pretrain llama3_70b with parallel(tensor: 4, pipeline: 4, context: 2, interleaved: 5, batch: 128) on h100(8)
}`;

describe('syncline plan-training', () => {
  it('refuses several sites, whose all-reduce it does not time', () =>
    inFolder({}, async ({ call }) => {
      const { code, stdout, stderr } = await call([...PLAN, '--with', 'sites: 2, between: 1 Gbps']);
      assert.deepEqual([code > 0, stdout], [true, '']);
      assert.match(stderr, /the planner handles one site/);
    }));

  it('prints the fastest divisions, and writes a file that compares them', () =>
    inFolder({}, async ({ call, path: folder }) => {
      const { code, stdout } = await call([...PLAN, '--write', 'plan.syncline']);
      assert.equal(code, 0);
      assert.match(stdout, /llama3_8b on h100\(1\), 100,000,000,000 tokens/);
      assert.match(stdout, /5 fastest of \d+ parallel layouts: \d+ need more memory/);
      assert.match(
        stdout,
        /\d+ measured step times from 3 sources that were not used for fitting \(dense models with megatron /,
      );
      const text = await readFile(path.join(folder, 'plan.syncline'), 'utf8');
      assert.match(text, /pretrain llama3_8b with how on h100\(1\) for 100000000000 tokens/);
      const run = await call(['run', 'plan.syncline', '--format', 'json']);
      const { rows } = JSON.parse(run.stdout) as { rows: readonly { days: number }[] };
      const days = rows.map((row) => row.days);
      assert.deepEqual(
        days,
        [...days].sort((a, b) => a - b),
      );
      assert.equal((await call([...PLAN, '--write', 'plan.syncline'])).code, 2);
    }));

  it('prints the fastest division as flags of Megatron-LM', () =>
    inFolder({}, async ({ call }) => {
      const { plans } = JSON.parse((await call([...PLAN, '--format', 'json'])).stdout);
      const { tensor, batch, microBatch } = plans[0].division;
      const { stdout } = await call([...PLAN, '--format', 'megatron']);
      assert.ok(stdout.startsWith(`--tensor-model-parallel-size ${tensor} \\\n`), stdout);
      assert.ok(stdout.includes(`--micro-batch-size ${microBatch} \\\n--global-batch-size ${batch} \\\n`), stdout);
    }));

  it('prints the fastest division that torchtitan has as its flags', () =>
    inFolder({}, async ({ call }) => {
      const { code, stdout } = await call([...PLAN, '--format', 'torchtitan']);
      assert.equal(code, 0);
      assert.match(stdout, /^--parallelism\.data_parallel_shard_degree \d+ \\\n--parallelism\./);
    }));

  it('divides the tokens of long samples', () =>
    inFolder({}, async ({ call }) => {
      const long = ['plan-training', 'llama3-8b(context: 131072)', '--on', 'h100(2)', '--batch', '16'];
      const { plans } = JSON.parse((await call([...long, '--format', 'json'])).stdout);
      assert.ok(plans[0].division.context > 1, JSON.stringify(plans[0].args));
    }));

  it('looks at pipelines without bubbles', () =>
    inFolder({}, async ({ call }) => {
      const large = ['plan-training', 'llama3-70b', '--on', 'h100(4)', '--batch', '64', '--format', 'json'];
      const { plans } = JSON.parse((await call(large)).stdout) as { plans: { division: { order: string } }[] };
      assert.ok(plans.some(({ division }) => division.order === 'zeroBubble'));
    }));

  it("finds a division of Llama 3 70B that is as fast as NVIDIA's, for Megatron-LM with its variable", () =>
    inFolder({ 'nvidia.syncline': NVIDIA }, async ({ call }) => {
      const large = [
        'plan-training',
        'meta-llama/Llama-3.1-70B',
        '--on',
        'h100(8)',
        '--batch',
        '128',
        '--program',
        'megatron',
      ];
      const { plans, variables } = JSON.parse((await call([...large, '--format', 'json'])).stdout);
      const { rows } = JSON.parse((await call(['run', 'nvidia.syncline', '--format', 'json'])).stdout);
      assert.ok(plans[0].metrics.stepTime <= rows[0].stepTime && Math.abs(rows[0].stepTime / 14.66 - 1) < 0.1);
      assert.ok('CUDA_DEVICE_MAX_CONNECTIONS' in variables);
    }));

  it('keeps the arguments that it is given, on nodes that no group divides', () =>
    inFolder({}, async ({ call }) => {
      const odd = [
        'plan-training',
        'llama3-8b',
        '--on',
        'h100(3, networkBandwidth: 3 GB/s)',
        '--with',
        'tensor: 2, products: fp8',
      ];
      const { stdout, stderr } = await call(odd);
      assert.equal(stdout.match(/parallel\(tensor: 2, products: fp8, (?!.*tensor)/g)?.length, 5, stdout + stderr);
    }));

  it('finds nothing slower than a division that fits', () =>
    inFolder({ 'other.syncline': OTHER }, async ({ call }) => {
      const { stdout } = await call([...PLAN, '--format', 'json']);
      const { plans } = JSON.parse(stdout) as { plans: readonly { metrics: { stepTime: number } }[] };
      const run = await call(['run', 'other.syncline', '--format', 'json']);
      assert.ok(plans[0].metrics.stepTime <= JSON.parse(run.stdout).rows[0].stepTime);
    }));

  for (const [what, args, message] of [
    ['an unknown model', ['plan-training', 'llama9', '--on', 'h100(1)'], /no model `llama9`; the known models are/],
    ['an unknown machine', ['plan-training', 'llama3-8b', '--on', 'h999(1)'], /h999/],
    [
      'a wrong number of tokens',
      ['plan-training', 'llama3-8b', '--on', 'h100(1)', '--tokens', 'many'],
      /such as 300B or 1T/,
    ],
    ['a model that does not fit', ['plan-training', 'llama3-405b', '--on', 'h100(1)'], /memory/],
  ] as const) {
    it(`refuses ${what}`, () =>
      inFolder({}, async ({ call }) => {
        const { code, stderr } = await call([...args]);
        assert.equal(code, 2);
        assert.match(stderr, message);
      }));
  }
});
