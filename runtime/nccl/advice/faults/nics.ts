/** Faults of NICs with RDMA. */
import { isSpark } from '../../facts/gpu-facts.ts';
import { type Fault, isBefore, RUNS, runWith, unlessSet, where } from '../remedy.ts';
import { accessControlAdvice, vendorTools } from '../tools.ts';

/** From 2.21 on, NCCL finds the GID of RoCE v2 by itself. Before, it takes the first, which no router passes on. */
export const wrongGid: Fault = (run) => {
  const { linkLayer, settings, version } = run.facts;
  if (run.progress.hasRows || (linkLayer?.value === 'InfiniBand' && !run.clues.linkLayers)) return undefined;
  const index = settings.NCCL_IB_GID_INDEX;
  const old = version ? isBefore(run, 21) && [version.said] : run.clues.oldChannels;
  return {
    title: 'the RoCE NICs use the wrong GID index, or the container has no GID for their addresses',
    clue:
      run.clues.localGid ??
      (linkLayer && !index && old ? [linkLayer.said, ...old] : index?.value === '0' ? [index.said] : undefined),
    test:
      'run `show_gids` where the job runs, and set `NCCL_IB_GID_INDEX` to the index of RoCE v2 with an IPv4 address, ' +
      'often 3. If the index differs between NICs or nodes, unset it: NCCL detects it since 2.21, in containers since 2.26',
    shows: RUNS,
  };
};

export const nicsApart: Fault = (run) => ({
  title: 'some NICs cannot reach each other: they are in different subnets or rails, or one is down',
  test:
    'run `ibstat` on both nodes; for each pair of NICs, run `ib_write_bw -d NIC -a` on one node and `ib_write_bw -d NIC -a HOST` on the other' +
    '. List only the NICs of one network in `NCCL_IB_HCA`' +
    (run.facts.settings.NCCL_CROSS_NIC?.value === '0'
      ? ''
      : '; if the rails are not connected, set `NCCL_CROSS_NIC=0`') +
    `. ${runWith(run, 'NCCL_NET=Socket')} bypasses RDMA`,
  shows: 'a NIC is down or cannot reach its peer',
});

/** NICs that join their own ports (`mlx5_bond_0`) carry RDMA, and the interface for sockets can be any bond. */
export const bondedNics: Fault = ({ clues, facts }) =>
  !clues.bond || facts.linkLayer?.value === 'InfiniBand' || /bond/.test(facts.cards?.said.split(';')[0] ?? '')
    ? undefined
    : {
        title: 'the RoCE interfaces are in a Linux bond, through which RDMA may not reach its peer',
        test:
          '`cat /proc/net/bonding/*` must not list the interfaces from `rdma link`, unless `rdma link` shows a device such as ' +
          '`mlx5_bond_0`; remove them from the bond, and give each its own address',
        shows: RUNS,
      };

export const mixedNics: Fault = ({ clues, facts: { cards: nics, mostCards: mostNics } }) => ({
  title: 'NCCL mixes NICs of different networks, such as InfiniBand and RoCE, or picks different NICs on each node',
  clue: clues.linkLayers ?? (nics && mostNics && [nics.said, mostNics.said]),
  test: "`ibstat` on each node shows each NIC's link layer; list only the NICs of one network in `NCCL_IB_HCA`",
  shows: RUNS,
});

export const lostPackets: Fault = ({ progress, facts }) => ({
  title: 'the network drops packets for longer than the NIC timeout, because of congestion or a flapping link',
  clue: progress.stage === 'running' ? [] : undefined,
  test:
    'compare `rdma statistic` before and after a run, and read `sudo dmesg`' +
    (Number(facts.settings.NCCL_IB_TIMEOUT?.value) >= 22 ? '' : '; set `NCCL_IB_TIMEOUT=22`') +
    '. On RoCE, check flow control (PFC, ECN), and that `NCCL_IB_TC` selects the lossless traffic class',
  shows: 'the retry counters or `local_ack_timeout_err` increase',
});

export const linkDown: Fault = () => ({
  title: 'the link of a NIC went down',
  test:
    'run `ibstat` and `sudo dmesg` on the node that printed the error; ' +
    "`sudo perfquery -x LID` shows a port's error counters",
  shows: 'a port is down, or `LinkDownedCounter` increases',
});

const withGpuDirect = (fault: Fault): Fault =>
  unlessSet(
    'NCCL_NET_GDR_LEVEL',
    ['0', 'LOC'],
    where(({ facts }) => facts.gpuDirect?.value !== false && !isSpark(facts), fault),
  );

export const blockedNic: Fault = withGpuDirect((run) => ({
  title: 'ACS or the IOMMU blocks the NICs from accessing GPU memory (GPUDirect RDMA)',
  test: `${runWith(run, 'NCCL_NET_GDR_LEVEL=LOC')} avoids this path. If that works: ${accessControlAdvice(run.facts)}`,
  shows: RUNS,
}));

export const peerMemory: Fault = withGpuDirect((run) => ({
  title:
    'the NIC cannot register GPU memory: ' +
    "the peer memory module or DMA-BUF is missing or does not match the driver, or the GPU's BAR is too small",
  test:
    `${runWith(run, 'NCCL_NET_GDR_LEVEL=LOC')} avoids this path. If that works, ` +
    `${vendorTools(run.facts).peerMemory}; with that module, also try \`NCCL_DMABUF_ENABLE=0\`. ` +
    '`sudo lspci -v` shows the BAR size; a large BAR needs Above 4G Decoding in the BIOS',
  shows: RUNS,
}));

export const lockedMemory: Fault = () => ({
  title: 'memory cannot be pinned for the NIC, because the locked memory limit (`memlock`) is too low',
  test:
    '`ulimit -l` inside the job must say `unlimited`: set `memlock` in `/etc/security/limits.conf`, start Docker ' +
    'with `--ulimit memlock=-1`, and give a pod the capability `IPC_LOCK`; `srun --propagate=NONE` keeps the job from inheriting ' +
    "the login node's limits",
  shows: RUNS,
});

export const otherMtu: Fault = () => ({
  title: 'the NICs of two nodes have different MTUs, or a switch has a smaller MTU',
  test: 'run `ibv_devinfo | grep active_mtu` on each node; set the same MTU on all NICs and switches',
  shows: RUNS,
});

export const unfitNic: Fault = (run) => ({
  title: 'NCCL has chosen a NIC that cannot do RDMA here, or whose driver does not match `libibverbs`',
  clue: run.clues.otherNic,
  test:
    'run `ibv_devinfo` and `ib_write_bw -d NIC` where the job runs; list the working NICs in `NCCL_IB_HCA`. ' +
    `${runWith(run, 'NCCL_NET=Socket')} bypasses RDMA`,
  shows: RUNS,
});

/** Without `=` in front, the names of `NCCL_IB_HCA` are prefixes. */
export const nicsByPrefix: Fault = ({ facts: { settings, cards: nics } }) => {
  const chosen = settings.NCCL_IB_HCA;
  const names = /^\w+_\d+(?::\d)?(?:,\w+_\d+(?::\d)?)*$/.test(chosen?.value ?? '') ? chosen.value.split(',') : [];
  const listed = Array.from(nics?.said.matchAll(/(\w+):\d+\//g) ?? [], ([, name]) => name);
  const stems = names.map((name) => name.split(':')[0]);
  const other = listed.find((nic) => !stems.includes(nic) && stems.some((stem) => nic.startsWith(stem)));
  if (!other || !nics) return undefined;
  return {
    title: `\`NCCL_IB_HCA\` also selects \`${other}\`, because it matches names by prefix`,
    clue: [chosen.said, nics.said],
    test: `write \`NCCL_IB_HCA==${chosen.value}\`, with a second \`=\``,
    shows: RUNS,
  };
};

export const missingNics: Fault = ({ clues }) =>
  clues.noNics && {
    title: 'NCCL finds no RDMA NIC, for example in a container without `/dev/infiniband` or `libibverbs`',
    clue: clues.noNics,
    test: '`ibv_devinfo`, run where the job runs, must list active NICs with the names in `NCCL_IB_HCA`',
    shows: RUNS,
  };

export const gpuNetworking: Fault = (run) => ({
  title: 'GPU-initiated networking (GIN) does not work with these NICs, drivers or plugin',
  test: `${runWith(run, 'NCCL_GIN_ENABLE=0')} disables it; otherwise update the NIC driver and the plugin`,
  shows: RUNS,
});

export const gdrCopy: Fault = (run) => ({
  title: 'GDRCopy is enabled, but its library or its kernel module `gdrdrv` is missing or has the wrong version',
  test: `run \`ls -l /dev/gdrdrv\` where the job runs; ${runWith(run, 'NCCL_GDRCOPY_ENABLE=0')} disables GDRCopy`,
  shows: RUNS,
});

export const closedNic: Fault = () => ({
  title: 'a node or container cannot open one of its NICs, so the nodes use different sets of NICs',
  test:
    '`ibv_devinfo`, run where the job runs, must list the same NICs on all nodes; give a container all of ' +
    '`/dev/infiniband`, or list only the NICs that every node has in `NCCL_IB_HCA`',
  shows: RUNS,
});
