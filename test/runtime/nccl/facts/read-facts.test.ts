import assert from 'node:assert/strict';
import { factsOf } from '../../../../runtime/nccl/facts/read-facts.ts';
import { troubleIn } from '../../../../runtime/nccl/facts/read-trouble.ts';

const INFO = `node1:12:12 [0] NCCL INFO NCCL_IB_HCA set to mlx5_0
node1:12:34 [0] NCCL INFO NET/IB : Using [0]mlx5_0:1/IB ; OOB eth0:10.0.0.1<0>
node1:12:34 [0] NCCL INFO NET/IB: [0] mlx5_0:uverbs0:1/IB provider=Mlx5 speed=400000 context=0x1 ar=1
node1:12:34 [0] NCCL INFO Using network IB
node1:12:34 [0] NCCL INFO NCCL_ALGO set by environment to Ring
node1:12:34 [0] NCCL INFO comm 0x55 rank 0 nRanks 16 nNodes 2 localRanks 8 localRank 0 MNNVL 0
node1:12:34 [0] NCCL INFO Channel 00/0 : 7[7] -> 8[0] [send] via NET/IB/0
node1:12:34 [0] NCCL INFO Channel 00/0 : 0[0] -> 1[1] via P2P/CUMEM`;

describe('what a log says beside its table', () => {
  it('has the hosts and the GPU that nccl-tests lists', () => {
    const text = `#  Rank  0 Group  0 Pid   4000 on      node0 device  0 [0000:07:00] NVIDIA H100 80GB HBM3
#  Rank  1 Group  0 Pid   4001 on      node1 device  0 [0000:07:00] NVIDIA H100 80GB HBM3`;
    const { hosts, gpu } = factsOf(text);
    assert.deepEqual([hosts, gpu], [['node0', 'node1'], 'NVIDIA H100 80GB HBM3']);
  });

  it('has the devices of the last run once', () => {
    const device = '# Rank 0 Group 0 Pid 1 on a device 0 [0x07] NVIDIA B200';
    assert.deepEqual(factsOf(`${device}\n8 2 float sum -1 20 0 0 0\n${device}`).hosts, ['a']);
  });

  it('has the NICs, transports and settings of NCCL, with the lines that say so', () => {
    const facts = factsOf(INFO);
    assert.equal(facts.cards?.value, 1);
    assert.match(facts.cards.said, /^NET\/IB : Using \[0\]mlx5_0:1\/IB/);
    assert.equal(facts.cardSpeed?.value, 50e9);
    assert.equal(facts.network?.value, 'rdma');
    assert.equal(facts.gpuDirect?.value, false);
    assert.equal(facts.inside?.value, 'peerToPeer');
    assert.deepEqual([facts.nRanks, facts.nNodes], [16, 2]);
    assert.deepEqual(
      Object.entries(facts.settings).map(([name, { value }]) => `${name}=${value}`),
      ['NCCL_IB_HCA=mlx5_0', 'NCCL_ALGO=Ring'],
    );
  });

  const infoOf = (...lines: string[]) => factsOf(lines.map((line) => `a:1:2 [0] NCCL INFO ${line}`).join('\n'));

  it('has the network below Libfabric', () => {
    const networkOf = (provider: string) =>
      infoOf(`NET/OFI Selected provider is ${provider}`, 'Using network Libfabric').network?.value;
    assert.deepEqual(['efa', 'cxi', 'tcp'].map(networkOf), ['efa', 'rdma', 'socket']);
  });

  it('has no GPUDirect RDMA if an able NIC is too far from the GPU', () => {
    const lines = ["NET/IB : GPU Direct RDMA Enabled for HCA 0 'mlx5_0'", 'GPU Direct RDMA Disabled for GPU 7 / HCA 0'];
    assert.equal(infoOf(...lines).gpuDirect?.value, false);
  });

  it('has the cores of a process as a mask, and as ranges', () => {
    const masks = ['ff,00000000', '01,00000001', '0-47,96-143', '7'].map((to) => `Setting affinity for GPU 0 to ${to}`);
    const lines = [...masks, 'ncclTopoGetCpuAffinity: Affinity for GPU 4 is empty, ignoring.'];
    assert.deepEqual(
      lines.map((line) => infoOf(line).hasCores?.value),
      [true, false, true, false, false],
    );
  });

  it('has the speed of the NICs from a virtual device, or from `ibstat`', () => {
    assert.equal(infoOf('NET/IB : Made virtual device [0] name=mlx5_0 speed=200000 ndevs=1').cardSpeed?.value, 25e9);
    assert.equal(factsOf('\t\tRate: 40\n\t\tRate: 200\n').cardSpeed?.value, 25e9);
  });

  it('has ACS from `lspci`, and a virtual machine from GPUs on the first bus', () => {
    assert.equal(factsOf('ACSCtl:\tSrcValid- TransBlk-\nACSCtl:\tSrcValid+ TransBlk-').hasAcs?.value, true);
    const isVirtual = (bus: string) => factsOf(`# Rank 0 Pid 1 on a device 0 [${bus}] NVIDIA L4`).isVirtual?.value;
    assert.deepEqual(['0002:00:01', '0x00', '0000:1b:00'].map(isVirtual), [true, true, undefined]);
  });

  it('has the settings of a command', () => {
    const { settings } = factsOf('mpirun -np 16 -x NCCL_P2P_DISABLE=1 -x NCCL_DEBUG=INFO all_reduce_perf -b 8');
    assert.equal(settings.NCCL_P2P_DISABLE.value, '1');
  });

  it('has the settings that Slurm exports, and the last command above the output', () => {
    const { settings } = factsOf('srun --export=NCCL_ALGO=Ring,NCCL_IB_HCA=mlx5_0,mlx5_1,PATH=/bin all_reduce_perf');
    assert.deepEqual([settings.NCCL_ALGO.value, settings.NCCL_IB_HCA.value], ['Ring', 'mlx5_0,mlx5_1']);
    const after = (command: string) => factsOf(`mpirun -np 16 a_perf\n${command}\n# nThread 1 nGpus 8 `).nProcesses;
    assert.deepEqual(['mpirun -np 4 a_perf -g 8', 'mpirun -np 4 a_perf -g 1'].map(after), [4, undefined]);
  });

  it('has hosts that may be containers on one machine', () => {
    const listed = (slots: string[]) => slots.map((slot, i) => `# Rank ${i} on h${i} device 0 [${slot}] L4`).join('\n');
    assert.equal(factsOf(listed(['0x07', '0x0f'])).mayBeOneMachine, true);
    assert.equal(factsOf(listed(['0x07', '0x07'])).mayBeOneMachine, undefined);
  });

  it('has no settings that a comment or a message recommends', () => {
    const text = `# export NCCL_IB_DISABLE=1
a:1:2 [0] mnnvl.cc:60 NCCL WARN MNNVL is not working. Set NCCL_MNNVL_ENABLE=0 to ignore this issue.
unhandled system error (run with NCCL_DEBUG=INFO for details)`;
    assert.deepEqual(factsOf(text).settings, {});
  });

  it('has the ranks of a launcher, over several lines', () => {
    const ranksOf = (command: string) => [factsOf(command).nRanks, factsOf(command).perHost];
    assert.deepEqual(ranksOf('$ mpirun -np 64 \\\n  -N 8 all_reduce_perf -n 20 -N 3'), [64, 8]);
    assert.deepEqual(ranksOf('srun -N 4 --ntasks-per-node=2 all_reduce_perf -n 20'), [8, 2]);
  });

  it('has the paths of `nvidia-smi topo -m` between the GPUs that took part, and to their nearest NIC', () => {
    const table = 'GPU0 X PIX SYS NODE 0-15 0\nGPU1 PIX X SYS NODE 0-15 0\nGPU2 SYS SYS X PIX 16-31 1\n';
    const pair = [0, 1].map((i) => `# Rank ${i} Pid 1 on a device ${i} [0x07] NVIDIA L4`).join('\n');
    const pathsOf = (text: string) => [factsOf(text).gpuPath?.value, factsOf(text).cardPath?.value];
    assert.deepEqual(pathsOf(table), ['SYS', 'PIX']);
    assert.deepEqual(pathsOf(table + pair), ['PIX', 'NODE']);
  });
});

describe('what went wrong in a run', () => {
  it('is not the rounding error that old versions print', () => {
    const text =
      '# size count type redop time algbw busbw error\n 8 2 float sum 35.1 0.00 0.00 2e-07 35.1 0.00 0.00 2e-07';
    assert.deepEqual(troubleIn(text).wrong, []);
  });

  it('is a wrong value in place, also without the summary', () => {
    assert.equal(troubleIn(' 8 2 float sum -1 35.1 0.00 0.00 0 35.1 0.00 0.00 1.2e+06').wrong.length, 1);
  });

  it('has each kind of warning once', () => {
    const lines = [1, 2].map((i) => `a:1:${i} [0] misc/socket.cc:50 NCCL WARN Connect to 10.0.0.${i} failed`);
    assert.deepEqual(troubleIn(lines.join('\n')).warnings, ['Connect to 10.0.0.1 failed']);
  });
});
