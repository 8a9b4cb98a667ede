import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { queueJobs } from '../../cli/slurm/submission.ts';
import { inFolder } from './call-cli.ts';

describe('a submission to Slurm', () => {
  // A failure of this test must not reach the `sbatch` of the machine.
  const { PATH } = process.env;
  before(() => {
    process.env.PATH = '';
  });
  after(() => {
    process.env.PATH = PATH;
  });

  it('queues nothing if another call has submitted since it looked', () => {
    const work = { content: 'hash', tasks: 2 };
    return inFolder({ 'submitted.json': JSON.stringify({ ...work, array: '7' }) }, async ({ path }) => {
      const jobs = { name: 'study', array: '', merge: '', clusters: [] };
      await assert.rejects(queueJobs(path, work, jobs, undefined), /another `submit` is using/);
      assert.deepEqual(readdirSync(path), ['submitted.json']);
    });
  });
});
