import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { machineNamed } from '../runtime/nccl/model/published.ts';
import { writeLog } from '../runtime/nccl/model/write-log.ts';
import { inFolder } from './call-cli.ts';

const GPU = 'NVIDIA H100 80GB HBM3';
const ONE_NIC = { networkShare: 1 / 8 };
const twoNodes = () => machineNamed('h100(nodes: 2)');

describe('syncline diagnose', () => {
  it('says that times are as they should be, by the GPUs that the log lists', () =>
    inFolder({ 'log.txt': readFileSync('examples/measurements/h100-2x8.txt', 'utf8') }, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.txt']);
      assert.equal(code, 0);
      assert.match(stdout, /all-reduce on 2 nodes of 8 GPUs, as `h100\(nodes: 2\)`/);
      assert.match(stdout, /│ +1 GiB │ +4\.51 ms │/);
      assert.match(stdout, /\nAs expected: within 11 % of/);
    }));

  it('answers the same for a log with other line ends, colours or invisible characters', () => {
    const log = readFileSync('examples/measurements/h100-2x8.txt', 'utf8');
    const forms = [
      log.replaceAll('\n', '\r'),
      log.replace(/^.+$/gm, '\x1b[32m$&\x1b[0m'),
      log.replace(/\d+/g, '$&\u200b'),
    ];
    const files = Object.fromEntries([log, ...forms].map((text, i) => [`${i}/log.txt`, text]));
    return inFolder(files, async ({ call }) => {
      const runsOf = async (file: string) =>
        JSON.parse((await call(['diagnose', file, '--format', 'json'])).stdout.replaceAll(file, 'log')).runs;
      const [clean, ...others] = Object.keys(files);
      for (const other of others) assert.deepEqual(await runsOf(other), await runsOf(clean), other);
    });
  });

  it('names one NIC of eight, how to test it, and exits with 1', async () =>
    inFolder({ 'log.txt': writeLog(await twoNodes(), ONE_NIC, { gpu: GPU }) }, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.txt', '--on', 'h100(nodes: 2)']);
      assert.equal(code, 1);
      assert.match(stdout, /you get \d+ % of what 2 nodes of 8 GPUs/);
      assert.match(stdout, /\n1\. Only one of eight NICs carries all the traffic/);
      assert.match(stdout, /test: .*`NET\/IB : Using` of\s+`mpirun -np 16 -N 8 -H node0:8,node1:8 /);
    }));

  it('writes the same as JSON, in base units', async () =>
    inFolder({ 'log.txt': writeLog(await twoNodes(), ONE_NIC, { gpu: GPU }) }, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.txt', '--format', 'json']);
      const [{ ranks, collective, diagnosis }] = JSON.parse(stdout).runs;
      assert.deepEqual([code, ranks, collective, diagnosis.verdict], [1, 16, 'allReduce', 'slow']);
      assert.equal(diagnosis.suspects[0].cause, 'fewerCards');
      assert.equal(diagnosis.rows.at(-1).size, 2 ** 33);
      assert.deepEqual(
        [diagnosis.next.where, diagnosis.next.command],
        ['on a single host', 'all_reduce_perf -b 8 -e 1G -f 4 -g 8'],
      );
    }));

  it('takes the machine from a `.syncline` file, a table of `nvidia-smi`, and asks for it otherwise', () => {
    const table = 'size (B),time (us),ranks\n1048576,30,8\n67108864,360,8\n1073741824,4100,8\n';
    const nvlinks = Array.from(
      { length: 8 },
      (_, a) => `GPU${a}\t${Array.from({ length: 8 }, (_, b) => (a === b ? 'X' : 'NV18')).join('\t')}`,
    );
    const files = {
      'log.csv': table,
      'cluster.syncline': 'topology pod = h100(nodes: 1)\n',
      'topo.txt': `\t${Array.from({ length: 8 }, (_, a) => `GPU${a}`).join('\t')}\n${nvlinks.join('\n')}\n`,
    };
    return inFolder(files, async ({ call }) => {
      for (const on of ['cluster.syncline', 'topo.txt']) {
        const { code, stdout, stderr } = await call(['diagnose', 'log.csv', '--on', on]);
        assert.equal(code, 0, stderr + stdout);
      }
      const { code, stderr } = await call(['diagnose', 'log.csv']);
      assert.equal(code, 2);
      assert.match(stderr, /the log does not name its GPUs; name the machine, for example `--on 'h100\(nodes: 2\)'`/);
    });
  });

  it('leaves out causes that would also slow the other collectives of the log', () =>
    inFolder({ 'log.txt': readFileSync('examples/measurements/b200-2x8.txt', 'utf8') }, async ({ call }) => {
      const { stdout } = await call(['diagnose', 'log.txt', '--format', 'json']);
      const { collective, diagnosis } = JSON.parse(stdout).runs.at(-1);
      const causes = diagnosis.suspects.map(({ cause }: { cause: string }) => cause);
      assert.deepEqual([collective, causes], ['allToAll', ['betweenRails', 'fewChannels']]);
    }));

  it('takes some GPUs of a single node for a table of fewer ranks', () =>
    inFolder({ 'log.csv': 'size (B),time (us),ranks\n1073741824,4500,4\n' }, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.csv', '--on', 'h100(1)']);
      assert.equal(code, 0);
      assert.match(stdout, /all-reduce on 4 GPUs/);
    }));

  it('quotes the settings of the command that speak for a cause', async () => {
    const log = writeLog(await twoNodes(), ONE_NIC, { gpu: GPU });
    const files = { 'log.txt': `$ mpirun -np 16 -x NCCL_IB_HCA=mlx5_0 all_reduce_perf -b 8 -e 8G\n${log}` };
    return inFolder(files, async ({ call }) => {
      const { stdout } = await call(['diagnose', 'log.txt']);
      assert.match(stdout, /1\. Only one of eight NICs [\s\S]* the log says `NCCL_IB_HCA=mlx5_0`/);
    });
  });

  it('asks for the network between nodes whose GPUs have no usual one', async () => {
    const machine = await machineNamed('superpod(2, gpus: 2, bandwidth: 31.5 GB/s, networkBandwidth: 200 Gbps)');
    const files = { 'log.txt': writeLog(machine, {}, { gpu: 'NVIDIA A100-PCIE-40GB' }) };
    return inFolder(files, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.txt', '--format', 'json']);
      const [{ topology, diagnosis }] = JSON.parse(stdout).runs;
      assert.deepEqual([code, diagnosis.verdict], [2, 'open']);
      assert.match(diagnosis.question, /^Which NICs does a host have/);
      assert.equal((await call(['diagnose', 'log.txt', '--on', topology])).code, 0);
    });
  });

  it('calibrates a simulation with the log, and says how far it is from the rows', async () =>
    inFolder({ 'log.txt': readFileSync('examples/measurements/a100-8.txt', 'utf8') }, async ({ call }) => {
      const { stdout } = await call(['diagnose', 'log.txt', '--calibrate']);
      const [, speed, error] =
        /nccl\(speed: ([\d.]+), overhead: [\d.]+\)`, which is (\d+) % off on the 9 rows/.exec(stdout) ?? [];
      assert(Math.abs(Number(speed) - 1) < 0.1 && Number(error) < 15, stdout);
    }));

  it('names a rate that collapses without a model', () =>
    inFolder(
      { 'log.csv': 'size (B),time (us)\n1048576,50\n16777216,400\n268435456,60000\n1073741824,250000\n' },
      async ({ call }) => {
        const { code, stdout } = await call(['diagnose', 'log.csv', '--on', 'a100(2)']);
        assert.equal(code, 1);
        assert.match(
          stdout,
          /At 256 MiB and above, the bandwidth drops to \d+ % of its value at 16 MiB: this points to packet loss or\scongestion/,
        );
      },
    ));

  it('needs no machine for that, and reads rows whose launcher repeats its prefix', () => {
    const row = (size: number, us: number): string =>
      `[0]  ${size}  ${size / 4}  float  sum  -1[0]  ${us}  ${(size / us / 1e3).toFixed(2)}  ` +
      `${((1.875 * size) / us / 1e3).toFixed(2)}  0[0]  ${us}  1  1  0`;
    const head = '[0]#  size  count  type  redop  root  time  algbw  busbw #wrong  time  algbw  busbw #wrong';
    const log = [head, row(2 ** 24, 1334.9), row(2 ** 25, 2180.1), row(2 ** 26, 24410), row(2 ** 27, 49264)].join('\n');
    return inFolder({ 'log.txt': log }, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'log.txt']);
      assert.equal(code, 1);
      assert.match(stdout, /\nAt 64 MiB and above, the bandwidth drops to 18 % of its value at 32 MiB/);
    });
  });

  it('draws measured, expected and bound, in text, in Markdown and on a page', () => {
    const log = readFileSync('examples/measurements/h100-2x8.txt', 'utf8');
    return inFolder({ 'log.txt': `NCCL_IB_HCA=<b>mlx</b> all_reduce_perf\n${log}` }, async ({ call }) => {
      const printed = async (format: string) => (await call(['diagnose', 'log.txt', '--format', format])).stdout;
      assert.match(await printed('text'), /a measured +b expected +c bound/);
      assert.match(await printed('markdown'), /```text\n +bus bandwidth \[GB\/s\]\n[^`]*c bound\n```/);
      const page = await printed('html');
      assert.match(page, /<svg[\s\S]*>expected<[\s\S]*<\/svg>[\s\S]*<table>/);
      assert.match(page, /<code>NCCL_IB_HCA=&lt;b&gt;mlx/);
    });
  });

  it('compares two logs', async () => {
    const machine = await twoNodes();
    const files = {
      'before.txt': writeLog(machine, {}, { gpu: GPU }),
      'after.txt': writeLog(machine, { networkShare: 0.25, delay: 30e-6 }, { gpu: GPU }),
    };
    return inFolder(files, async ({ call }) => {
      const { code, stdout } = await call(['diagnose', 'before.txt', 'after.txt']);
      assert.equal(code, 1);
      assert.match(stdout, /At 32 MiB and above, `after\.txt` takes \d\.\d times as long as `before\.txt`/);
    });
  });
});

describe('the examples of faults', () => {
  const FAULTS = {
    'one-card': 'fewerCards',
    'no-gpudirect': 'noGpuDirect',
    'nvlink-unused': 'nvlinkUnused',
    tcp: 'tcp',
    'forced-protocol': 'forced',
    'no-peer-to-peer': 'noPeerToPeer',
  };
  const folder = path.resolve('examples/measurements/faults');
  for (const [file, cause] of Object.entries(FAULTS)) {
    it(`have one that is found: ${file}`, () =>
      inFolder({}, async ({ call }) => {
        const { code, stdout } = await call(['diagnose', path.join(folder, `${file}.txt`), '--format', 'json']);
        assert.equal(code, 1);
        assert.equal(JSON.parse(stdout).runs[0].diagnosis.suspects[0].cause, cause);
      }));
  }

  it('have pairs of four nodes, of which one is slow', () =>
    inFolder({}, async ({ call }) => {
      const pairs = readdirSync(path.join(folder, 'pairs')).map((file) => path.join(folder, 'pairs', file));
      const { code, stdout } = await call(['diagnose', ...pairs, '--format', 'json']);
      assert.deepEqual([code, JSON.parse(stdout).comparison.slowHosts], [1, ['node3']]);
    }));
});
