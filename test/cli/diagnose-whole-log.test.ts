/** Logs whose answer is in their lines, or depends on a machine that they do not name. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { sample } from '../size.ts';
import { inFolder } from './call-cli.ts';

const FOLDER = path.resolve('test/fixtures/diagnosis');
const NICS_OF_100 = 'superpod(2, gpus: 2, bandwidth: 63 GB/s, networkBandwidth: 100 Gbps)';

const CASES: readonly (readonly [args: string, code: number, says: RegExp, never?: RegExp])[] = [
  [
    'wrong-values',
    1,
    /override it with `--on` The collective returned wrong results.* `Out of bounds values : 4 FAILED`/,
    /As expected/,
  ],
  ['wrong-sums', 1, /The collective returned wrong results.* `16777216 4194304 float sum -1 206\.4 /],
  ['failed-run', 1, /ended with the error `Test NCCL failure common\.cu:302`, after the warning .*status=12/],
  ['nics-of-200', 0, /networkBandwidth: 200 Gbps.* As expected.* Found: .* 8 NICs per node at 200 Gbps/],
  ['rings-forced', 0, /As expected: .* with `NCCL_ALGO=Ring`/],
  ['rack-without-nvlink', 1, /1\. NVLink between hosts is off.*MNNVL 0`.* `nvidia-imex-ctl -H -N`/],
  ['no-table', 2, /No RDMA NIC was found, so the nodes communicate over TCP\..* `mpirun -np 16 -N 8 /],
  ['one-rank', 2, /A single rank sends nothing.*make MPI=1/, /A single rank[\s\S]*A single rank|forced to use/],
  ['late-not-slow', 0, /As expected: .* over EFA/],
  ['late-not-slow --on h100(2)', 0, /As expected: .* over EFA/],
  ['pair-of-a-mesh', 2, /send and receive on 2 GPUs.* As expected if the GPUs are on a four-GPU board.* How are/],
  ['two-racks', 0, /as `gb200\(nodes: 2\)`.* As expected.* Assumed: the hosts are in 2 racks of 72 GPUs/],
  ['pcie-box --on pcie-box-topo.txt', 0, /31\.5 GB\/s.* As expected.* longest path between GPUs is `SYS`/],
  ['host-limited', 1, /1\. Without P2P, all copies pass through the CPUs/, /fits within \d{3}/],
  ['dip-after', 1, /1\. NCCL chooses a slow protocol or algorithm from \d+ kB to 1 MB/],
  [`dip-after --on ${NICS_OF_100.replaceAll(' ', '')}`, 1, /1\. NCCL chooses a slow protocol/, /NICs? carr/],
  ['dip-before dip-after.txt', 1, /From 700 kB to 1 MB, `dip-after\.txt` takes 2\.2 to 2\.4 times as long/],
  ['next-command', 1, /`mpirun -np 64 -N 8 /, /`all_reduce_perf [^`]*-g 1`/],
  ['amd-node', 1, /`amd-smi xgmi`.*`HIP_VISIBLE_DEVICES`/, /nvidia|NVLink|CUDA/],
  ['nics-of-200 wrong-values.txt', 1, /The results of `wrong-values\.txt` are wrong/],
];

const fixture = (name: string): string => readFileSync(path.join(FOLDER, `${name}.txt`), 'utf8');

describe('syncline diagnose, of a whole log', () => {
  for (const [args, code, says, never] of sample(CASES, 4)) {
    it(`answers for ${args}`, () =>
      inFolder({}, async ({ call }) => {
        const [name, ...others] = args.split(' ');
        const called = await call(['diagnose', `${name}.txt`, ...others], { cwd: FOLDER });
        const text = called.stdout.replace(/\s+/g, ' ');
        assert.match(text, says, called.stderr);
        if (never) assert.doesNotMatch(text, never);
        assert.equal(called.code, code);
      }));
  }

  const FORMS: Readonly<Record<string, (log: string) => string>> = {
    'a list of devices that is cut': (log) => log.replace(/^# +Rank +(?:[3-9]|\d\d) .*\n/gm, ''),
    'a list of devices with a gap': (log) => log.replace(/^# +Rank +(?:[2-9]|[12]\d) .*\n/gm, '...\n'),
    'hosts with one name': (log) => log.replace(/node-\d/g, 'guest'),
    'decimal commas': (log) => log.replace(/^ +\d.*/gm, (row) => row.replaceAll('.', ',')),
    'a table in Markdown': (log) =>
      log.replace(
        /^(?:#( +size .*)|( +\d.*))/gm,
        (_, head, row) => `| ${(head ?? row).trim().split(/ +/).join(' | ')} |`,
      ),
  };
  for (const [form, change] of Object.entries(FORMS)) {
    it(`answers the same for ${form}`, () =>
      inFolder({ 'a.txt': fixture('nics-of-200'), 'b.txt': change(fixture('nics-of-200')) }, async ({ call }) => {
        const answerTo = async (file: string) => {
          const { stdout, stderr } = await call(['diagnose', file, '--format', 'json']);
          assert.equal(stderr, '');
          const [{ topology, diagnosis }] = JSON.parse(stdout).runs;
          return [topology, diagnosis.sentence, diagnosis.rows];
        };
        assert.deepEqual(await answerTo('b.txt'), await answerTo('a.txt'));
      }));
  }

  it('says that processes with several GPUs ran alone', () => {
    const alone = fixture('wrong-values')
      .replaceAll(' 1024 ', ' 0 ')
      .replace('4 FAILED', '0 OK')
      .replace('nGpus 1', 'nGpus 8');
    return inFolder({ 'log.txt': `mpirun -np 2 all_reduce_perf -g 8\n${alone}${alone}` }, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.txt']);
      assert.deepEqual([code, stdout.match(/Each process ran alone on its 8 GPUs/g)?.length], [2, 1]);
    });
  });

  it('says that small sizes tell nothing of the bandwidth', () =>
    inFolder({ 'log.txt': fixture('failed-run').replace(/^host1.*\n/gm, '') }, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.txt']);
      assert.equal(code, 2);
      assert.match(stdout, /sizes up to 64 KiB say nothing about the bandwidth/);
    }));

  it('writes commands for Slurm if the run was started with it', () =>
    inFolder({ 'log.txt': `srun --mpi=pmix -N 8 all_reduce_perf\n${fixture('next-command')}` }, async ({ call }) => {
      const { stdout } = await call(['diagnose', 'log.txt']);
      assert.match(stdout, / srun -N 8 --ntasks-per-node=8 --gpus-per-node=8 --mpi=pmix all_reduce_perf /);
    }));
});
