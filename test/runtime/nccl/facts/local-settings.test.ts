import assert from 'node:assert/strict';
import { factsOf } from '../../../../runtime/nccl/facts/read-facts.ts';

const EXPORT = 'export NCCL_DEBUG=INFO NCCL_IB_HCA=mlx5_0\n';
const printed = (host: string): string => `\n${host}:1:2 [0] NCCL INFO NCCL_IB_HCA set to mlx5_0`;

describe('the variables that only the first host gets', () => {
  for (const [what, log, names] of [
    ['are those that are exported', `${EXPORT}mpirun -H a,b x_perf${printed('a')}`, ['NCCL_IB_HCA']],
    ['are those before the command', 'NCCL_ALGO=Ring mpirun --hostfile h -x PATH x_perf', ['NCCL_ALGO']],
    ['are not passed by an option', `${EXPORT}mpirun -H a,b \\\n -x NCCL_IB_HCA x_perf`, undefined],
    ['may be passed by options in a variable', `${EXPORT}mpirun -H a,b $MPI_ARGS x_perf`, undefined],
    ['are not printed by two hosts', `${EXPORT}mpirun -H a,b x_perf${printed('a')}${printed('b')}`, undefined],
    ['are none on one host', `${EXPORT}mpirun -np 8 --map-by numa x_perf`, undefined],
    ['are none with MPICH', `${EXPORT}mpiexec -hosts a,b -ppn 8 x_perf`, undefined],
    ['are none under Slurm', `#SBATCH -N 2\n${EXPORT}mpirun --hostfile h x_perf`, undefined],
  ] as const)
    it(what, () => assert.deepEqual(factsOf(log).localSettings?.value, names));
});

describe('the link layer of a host with one NIC of each', () => {
  it('comes from the NIC that its channels use', () => {
    const lines = ['NET/IB : Using [0]mlx5_0:1/RoCE [1]mlx5_2:1/IB', 'Channel 00/0 : 0[0] -> 1[0] [send] via NET/IB/1'];
    assert.equal(factsOf(lines.map((line) => `a:1:2 [0] NCCL INFO ${line}`).join('\n')).linkLayer?.value, 'InfiniBand');
  });
});
