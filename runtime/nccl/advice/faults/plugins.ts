/** Faults of the plugins for the network, and of what they drive: EFA, Slingshot, and sums in switches. */
import { type Fault, lastLineIn, RUNS, runWith, unlessSet, where } from '../remedy.ts';

export const missingPlugin: Fault = where(
  ({ clues }) => !clues.plugin,
  () => ({
    title: 'the network named in `NCCL_NET` is missing, or its plugin was not loaded',
    test: 'unset `NCCL_NET`, or add the folder of `libnccl-net.so` to `LD_LIBRARY_PATH` where the job runs',
    shows: RUNS,
  }),
);

export const unfitPlugin: Fault = unlessSet('NCCL_NET_PLUGIN', ['NONE'], (run) => ({
  title:
    'the network plugin (`libnccl-net.so`) fails, its link is down, or it is incompatible with this NCCL or these NICs',
  clue: lastLineIn(run, 'plugin'),
  test: `${runWith(run, 'NCCL_NET_PLUGIN=none')} runs without it; install the plugin that was built for this NCCL`,
  shows: RUNS,
}));

export const switchPlugin: Fault = (run) => ({
  title: 'InfiniBand in-network reduction (SHARP) cannot be initialized',
  test: `${runWith(run, 'NCCL_COLLNET_ENABLE=0')} disables SHARP; ask your administrator whether \`sharp_am\` is running`,
  shows: RUNS,
});

export const missingEfa: Fault = ({ clues }) => ({
  title:
    'the plugin finds no Libfabric device: the job has none, or the plugin and Libfabric versions are incompatible',
  test:
    `\`fi_info -p ${clues.slingshot ? 'cxi' : 'efa'}\`, run where the job runs, must list the NICs; ` +
    'a container needs their devices. If it lists them, use the plugin that was built for this Libfabric. Without such ' +
    'NICs, set `NCCL_NET_PLUGIN=none`',
  shows: RUNS,
});

export const efaWithoutPlugin: Fault = ({ clues, facts }) =>
  clues.otherNic && facts.isOnAws
    ? {
        title: 'the EFA plugin (aws-ofi-nccl) was not loaded, and NCCL cannot use these NICs without it',
        clue: clues.otherNic,
        test: 'add the folders of the plugin and of its Libfabric to `LD_LIBRARY_PATH` where the job runs',
        shows: RUNS,
      }
    : undefined;

export const slingshotWithoutPlugin: Fault = ({ nodes, facts: { isOnCray, network } }) =>
  nodes > 1 && isOnCray && network?.value === 'socket'
    ? {
        title: 'the Slingshot plugin (aws-ofi-nccl or aws-ofi-rccl) was not loaded, so the nodes use TCP',
        clue: [network.said, isOnCray.said],
        test: 'add the folders of the plugin and of its Libfabric to `LD_LIBRARY_PATH` where the job runs',
        shows: RUNS,
      }
    : undefined;

export const efaFork: Fault = () => ({
  title: 'the program forks, as data loaders do, and Libfabric does not allow this with this kernel',
  test: 'set `FI_EFA_FORK_SAFE=1`',
  shows: RUNS,
});

export const efaWithoutRdma: Fault = () => ({
  title: '`FI_EFA_USE_DEVICE_RDMA=1` is set, but EFA on this instance type does not support RDMA',
  test: 'unset `FI_EFA_USE_DEVICE_RDMA`',
  shows: RUNS,
});

export const blockedEfa: Fault = ({ clues }) =>
  clues.slingshot
    ? undefined
    : {
        title: 'the security group blocks EFA traffic, or the instances are in different availability zones',
        test: 'add an inbound and an outbound rule that allow all traffic within the group itself; `0.0.0.0/0` is not enough',
        shows: RUNS,
      };

export const oldEfa: Fault = ({ clues }) =>
  clues.slingshot
    ? undefined
    : {
        title: 'Libfabric or the AWS plugin is too old for this NCCL',
        test:
          'run `fi_info --version`; NCCL 2.19 and later need the EFA installer 1.29.1 or later, ' +
          'or else `FI_EFA_SET_CUDA_SYNC_MEMOPS=0`',
        shows: RUNS,
      };

export const pluginDmaBuf: Fault = (run) => ({
  title: 'the Libfabric plugin registers GPU memory through DMA-BUF, which fails with this driver',
  clue: run.clues.slingshot && run.clues.dmaBuf,
  test: `${runWith(run, 'OFI_NCCL_DISABLE_DMABUF=1', 'NCCL_DMABUF_ENABLE=0')} disables DMA-BUF`,
  shows: RUNS,
});

export const slingshotLimits: Fault = (run) =>
  run.nodes === 1 || !run.clues.slingshot || run.facts.network?.value === 'socket'
    ? undefined
    : {
        title: 'the Slingshot NICs run out of message matching entries, or Libfabric caches stale memory registrations',
        clue: run.clues.slingshot,
        test:
          `run ${runWith(run, 'FI_CXI_RX_MATCH_MODE=software', 'FI_MR_CACHE_MONITOR=userfaultfd')}, with ` +
          '`FI_CXI_DISABLE_HOST_REGISTER=1` and the other settings that your HPC centre recommends. If it hangs above ' +
          'a certain size, try `FI_CXI_RDZV_PROTO=alt_read`, or 0 for `FI_CXI_RDZV_GET_MIN` and `FI_CXI_RDZV_THRESHOLD`',
        shows: RUNS,
      };
