/** The order of the faults of errors and hangs, by the other lines of a log. All logs are written for this test. */
import assert from 'node:assert/strict';
import { diagnoseText } from './diagnose-text.ts';

const info = (host: string, ...lines: string[]): string =>
  lines.map((line) => `${host}:1:2 [0] NCCL INFO ${line}\n`).join('');
const warn = (file: string, said: string): string => `a:1:2 [0] ${file}:9 NCCL WARN ${said}\n`;
const both = (...lines: string[]): string => info('a', ...lines) + info('b', ...lines);
const gpu = (name: string): string => `GPU 0: NVIDIA ${name}\n`;
const nics = (...layers: string[]): string =>
  `NET/IB : Using ${layers.map((layer, i) => `[${i}]mlx5_${i}:1/${layer}`).join(' ')} ; OOB eth0:10.0.0.1<0>`;
const ranks = (n: number): string[] =>
  Array.from({ length: n }, (_, i) => `comm 0x1 rank ${i} nranks ${n} cudaDev ${i} busId ${i}000 - Init COMPLETE`);
const timeout = (count: number): string =>
  `[Rank 1] Watchdog caught collective operation timeout: WorkNCCL(SeqNum=${count}, OpType=ALLREDUCE) ran for 6 s\n`;

const NO_ANSWER = warn('net_ib.cc', 'NET/IB : Got completion from peer 10.0.0.2<1> with error 12, opcode 0');
const SYSTEM_ERROR = 'RuntimeError: NCCL error: unhandled system error (run with NCCL_DEBUG=INFO for details)\n';
const CUDA_ERROR = 'RuntimeError: NCCL error: unhandled cuda error\n';
const ILLEGAL = 'RuntimeError: CUDA error: an illegal memory access was encountered\n';
const NO_PROXY = warn('proxy.cc', 'Proxy Call to rank 0 failed (Connect)');
const SMALL_ROW = '512 128 float sum -1 30.00 0.02 0.03 0 30.00 0.02 0.03 0\n';
const RACK = 'MNNVL 1 cliqueId 7ffe cliqueSize 8 cliqueRank 0';
const SOCKETS = ['NET/IB : No device found.', 'Using network Socket'];
const DIRECT = 'Channel 00/0 : 0[0] -> 1[1] via P2P/IPC';
const sent = (via: string): string => `Channel 00/0 : 0[0] -> 1[0] [send] via NET/${via}`;

/** With the first faults, in their order. */
type Case = readonly [what: string, log: string, ...titles: RegExp[]];

function check(verdict: string, cases: readonly Case[]): void {
  for (const [what, log, ...titles] of cases) {
    it(what, async () => {
      const [{ diagnosis }] = await diagnoseText(log);
      const found = diagnosis.suspects.map(({ title }) => title);
      assert.equal(diagnosis.verdict, verdict);
      assert(
        titles.every((title, i) => title.test(found[i])),
        found.join('\n'),
      );
    });
  }
}

describe('the faults of an error', () => {
  check('failed', [
    ['no answer on InfiniBand', both(nics('IB')) + NO_ANSWER, /cannot reach each other/, /drops packets/],
    ['no answer on RoCE before 2.21', `NCCL version 2.18.3\n${both(nics('RoCE'))}${NO_ANSWER}`, /wrong GID/],
    ['no answer on RoCE from 2.21 on', `NCCL version 2.23.4\n${both(nics('RoCE'))}${NO_ANSWER}`, /cannot reach/, /GID/],
    ['no answer with two kinds of NICs', both(nics('IB', 'RoCE')) + NO_ANSWER, /mixes NICs of different networks/],
    ['no answer after many steps', `${both(nics('IB'))}step 900 loss: 2.1\n${NO_ANSWER}`, /drops packets/],
    [
      'the error that counts comes after its consequences and a harmless warning',
      warn('init.cc', 'Missing "iommu=pt" from kernel command line') +
        warn('socket.cc', 'socketProgress: Connection closed by remote peer b<1>') +
        warn('shmutils.cc', 'Error: failed to extend /dev/shm/nccl-a to 4 bytes'),
      /too little shared memory/,
    ],
    [
      'a closed connection between nodes with different networks',
      info('a', 'Using network IB') +
        info('b', 'Using network Socket') +
        warn('socket.cc', 'Connection closed by remote peer'),
      /different networks or plugins/,
    ],
    ['a system error on one host', info('a', ...ranks(2)) + SYSTEM_ERROR, /too little shared memory/],
    [
      'a system error with `docker0`',
      both('Bootstrap : Using docker0:172.17.0.1<0>') + SYSTEM_ERROR,
      /on the interface/,
    ],
    [
      'a driver of an older major version',
      `NCCL version 2.28.3+cuda13.0\n${info('a', 'cudaDriverVersion 12040')}${CUDA_ERROR}`,
      /driver is too old/,
    ],
    [
      'an NCCL that is older than the GPU',
      `${gpu('GeForce RTX 5090')}NCCL version 2.26.2\n${ILLEGAL}`,
      /too old for these/,
    ],
    [
      'peer access in the memory of the host',
      warn('shm.cc', "Cuda failure 217 'peer access is not supported'"),
      /cuMem/,
    ],
    [
      'an unknown error in WSL',
      `WSL is detected\n${warn('alloc.h', "Cuda failure 999 'unknown error'")}`,
      /for example in WSL/,
    ],
    ['two ranks on one GPU', warn('init.cc', 'Duplicate GPU detected : rank 0 and rank 1'), /the same GPU/],
    [
      'a truncated message',
      warn('net_socket.cc', 'NET/Socket : message truncated : receiving 8 bytes'),
      /same collectives/,
    ],
    ['a request of EFA', warn('ofi_process_cq', 'NET/OFI Request 0x1 completed with error. RC: 5'), /security group/],
    [
      'an interface that is missing',
      warn('bootstrap.cc', 'Bootstrap : no socket interface found'),
      /matches no interface/,
    ],
    [
      'a store that is not reached',
      'DistNetworkError: The client socket has timed out after 60s',
      /connected to rank 0/,
    ],
    ['a bus error of a worker', 'traceback : Signal 7 (SIGBUS) received by PID 9', /too little shared memory/],
    [
      'a crash in the plugin',
      'Caught signal 11 (Segmentation fault)\n 2 /opt/lib/libnccl-net.so(+0x10) [0x7f]',
      /network plugin/,
    ],
    [
      'the way of an error without its warning',
      info('a', 'misc/shmutils.cc:7 -> 2', 'group.cc:6 -> 2'),
      /shared memory/,
    ],
    ['a library of the driver', warn('nvmlwrap.cc', 'Failed to open libnvidia-ml.so.1') + SYSTEM_ERROR, /is missing/],
    ['the stub of the driver', warn('init.cc', "Cuda failure 'CUDA driver is a stub library'"), /its stub/],
    ['unknown words of a known file', warn('gdrwrap.cc', 'a new text') + SYSTEM_ERROR, /GDRCopy/],
    [
      'a warning that is broken into two lines',
      `NCCL_SOCKET_IFNAME=bond0\n${warn('net_ib.cc', 'NET/IB:')}Got completion from peer b with status=12\n`,
      /cannot reach each other/,
      /in a Linux bond/,
    ],
    [
      'lines without the prefix of NCCL',
      'NET/OFI Selected provider is cxi\nNET/OFI Request 0x1 completed with error. RC: 5\n',
      /Slingshot/,
    ],
    [
      'the words of an error in any line',
      `${CUDA_ERROR}reason: CUDA driver version is insufficient\n`,
      /driver is too old/,
    ],
    ['a wrong address, by its Xid', 'Test failure a.cu:1\nNVRM: Xid (PCI:0000:18:00): 31, pid=1', /version of NCCL/],
    ['a lost GPU, by its Xid', 'Test failure a.cu:1\nNVRM: Xid (PCI:0000:18:00): 79, pid=1', /GPU .* is broken/],
    ['a variable for debugging', `NCCL_CHUNK_SIZE=4096\n${ILLEGAL}`, /`NCCL_CHUNK_SIZE`/],
    [
      'no memory for sums in switches',
      warn('nvls.cc', "Failed to bind NVLink SHARP (NVLS) Multicast memory: CUDA error 2 'out of memory'"),
      /many communicators/,
    ],
    ['a socket of TCP that meets one of RDMA', warn('socket.cc', 'wrong type 4 != 3'), /different networks/],
    [
      'a variable that mpirun does not pass on',
      `export NCCL_IB_DISABLE=1\nmpirun -H a:8,b:8 all_reduce_perf\n${info('a', DIRECT)}${SYSTEM_ERROR}`,
      /only the first host gets `NCCL_IB_DISABLE`/,
    ],
    [
      'an error of CUDA on several hosts, below the line of Python that raises it',
      `${both('Using network IB')}    raise RuntimeError(f"NCCL error: {reason}")\n${CUDA_ERROR}`,
      /built for another GPU/,
      /one host is broken/,
    ],
    [
      'no answer on RoCE, with channels as old versions print them',
      both(nics('RoCE'), 'Channel 00 : 0[2f000] -> 1[86000] [send] via NET/IB/0') + NO_ANSWER,
      /wrong GID/,
    ],
    [
      'shared memory without permission',
      warn('shm.h', 'Call to shm_open failed : Permission denied') + SYSTEM_ERROR,
      /no write access/,
    ],
    [
      'shared memory of size 0',
      warn(
        'shmutils.cc',
        'Error while attaching to shared memory segment /dev/shm/nccl- (size 0), error: No such file',
      ),
      /cuMem/,
    ],
    ['the text of an error in another framework', 'Check failed: (1 vs. 0) unhandled system error\n', /interface/],
    ['a missing NCCL', 'Error: libnccl.so.2: cannot open shared object file\n', /library is missing/],
    ['the frames of a crash in Python', 'Segfault encountered\nFile "a.cc", line 9, in ncclCuMemHostEnable()', /cuMem/],
    ['a proxy that fails between hosts', both(nics('IB')) + NO_PROXY, /cannot be pinned/],
    ['a proxy that fails on one host', info('a', ...ranks(2)) + NO_PROXY, /too little shared memory/],
    ['no answer after small messages', `${both(nics('RoCE'))}${SMALL_ROW}${NO_ANSWER}`, /drops packets/, /reach/],
    [
      'no answer from a host with other NICs',
      info('a', nics('IB')) + info('b', nics('RoCE')) + NO_ANSWER,
      /mixes NICs/,
    ],
    [
      'a refused connection between hosts of which one has no NICs',
      info('a', nics('IB')) +
        info('b', 'NET/Socket : Using [0]eth0:10.0.0.2<0>') +
        warn('socket.h', 'Connect to 10.0.0.1<1> failed : Connection refused'),
      /different networks or plugins/,
    ],
    [
      'the NICs of EFA without their plugin',
      info('ip-10-0-0-1', 'NET/IB : Using [0]rdmap16s27:1/RoCE') + warn('ibvwrap.cc', 'Call to ibv_create_qp failed'),
      /EFA plugin/,
    ],
    ['sockets on a Cray', both('NET/Socket : Using [0]hsn0:10.0.0.1<0>') + NO_PROXY, /Slingshot plugin/],
    ['a file of RCCL', warn('/src/misc/nvls.cpp', "Cuda failure 1 'invalid argument'"), /^in-network reduction/],
    [
      'a fault whose remedy is set already',
      `NCCL_NET_GDR_LEVEL=0\n${both(nics('IB'))}${NO_ANSWER.replace('error 12', 'error 4')}`,
      /this version of NCCL/,
    ],
    [
      'no route to another address than its own',
      info('a', 'Bootstrap : Using eth0:10.0.0.1<0>') +
        warn('socket.h', 'Connect to 10.0.0.2<1> failed : No route to host'),
      /interface/,
      /firewall/,
      /another rank/,
    ],
    [
      'names of NICs that are prefixes of others',
      `NCCL_IB_HCA=mlx5_1\n${both('NET/IB : Using [0]mlx5_1:1/IB [1]mlx5_10:1/IB')}${NO_ANSWER}`,
      /also selects `mlx5_10`/,
    ],
    [
      'a plugin that was loaded and finds no NIC',
      info('a', 'NET/Plugin: Loaded net plugin Libfabric', 'NET/OFI No eligible providers were found') +
        warn('net.cc', 'Failed to initialize any NET plugin'),
      /finds no Libfabric device/,
    ],
    ['a late timeout on Slingshot', `FI_CXI_RX_MATCH_MODE=software\n${timeout(900)}`, /same collectives/, /Slingshot/],
    [
      'a late timeout of all ranks',
      info('a', ...ranks(2)) + timeout(900) + timeout(900).replace('Rank 1', 'Rank 0'),
      /same collectives/,
      /version of NCCL/,
    ],
    ['a system error on the network of a plugin', both('Using network UCX') + SYSTEM_ERROR, /network plugin/],
    ['blanks of a web page', (both(nics('IB')) + NO_ANSWER).replaceAll(' ', '\u00a0'), /cannot reach each other/],
    ['a fork beside EFA', 'the Libfabric EFA provider is operating in\nAborted (core dumped)\n', /forks/],
    [
      'a network that is asked for and has no NICs',
      info('a', 'NCCL_NET set by environment to IB', SOCKETS[0]) +
        warn('net.cc', 'Failed to initialize any NET plugin'),
      /finds no (Libfabric device|RDMA NIC)/,
    ],
    ['memory of a peer in a rack', info('a', RACK) + warn('p2p.cc', "Cuda failure 1 'invalid argument'"), /IMEX/],
    ['a GPU that NVML hides', warn('nvmlwrap.cc', 'nvmlDeviceGetP2PStatus(0,1,0) failed: Not Supported'), /MIG/],
    ['no more threads', warn('proxy.cc', 'Call to pthread_create failed : Try again'), /limit on threads/],
    ['a connection of a stranger', warn('socket.cc', 'wrong magic 1f != 2e') + SYSTEM_ERROR, /port scanner/],
    ['an option of the benchmark', "all_reduce_perf -g 8 -R 2\nTest NCCL failure a.cu:1 'invalid usage'", /`-R 2`/],
    [
      'an internal error beside a named interface',
      "mpirun -np 2 -x NCCL_SOCKET_IFNAME=ens1 all_reduce_perf\nTest NCCL failure a.cu:1 'internal error'",
      /matches no interface/,
    ],
    [
      'a timeout of ranks in different collectives',
      info('a', DIRECT) + timeout(1) + timeout(1).replace('ALLREDUCE', 'BROADCAST'),
      /same collectives/,
    ],
    ['a timeout of the first collective on NVLink', info('a', `${DIRECT}/read`) + timeout(1), /same collectives/],
    [
      'a timeout of an early barrier',
      info('a', DIRECT) + timeout(4).replace(')', ', NumelIn=1,)'),
      /same collectives/,
      /busy/,
    ],
    [
      'zeros from another rank',
      'DDP expects same model across all ranks, while rank 1 has inconsistent 0 params',
      /P2P/,
    ],
    [
      'a first rank that does not come',
      "retrieving ncclUniqueId from [0], but store->get('0') got error",
      /exited first/,
      /busy/,
    ],
    ['a timeout of the first collective on PCIe', info('a', DIRECT, ...ranks(2)) + timeout(1), /\(P2P\) copies/],
    [
      'a timeout of a late collective',
      info('a', DIRECT, ...ranks(2)) + timeout(5120),
      /same collectives/,
      /stuck or busy/,
    ],
  ]);

  it('quote their error once', async () => {
    const [{ diagnosis }] = await diagnoseText(both(nics('IB')) + NO_ANSWER);
    assert.deepEqual(
      diagnosis.suspects.map(({ evidence }) => evidence.length),
      [1, 0, 0, 0],
    );
  });

  it('are found behind the prefixes and colours of frameworks, and in lines that were joined', async () => {
    const prefix = '[36m(Worker pid=7)[0m ERROR 04-07 00:57:46 [core.py:45] ';
    const said = 'Error while creating shared memory segment /dev/shm/nccl-a (size 9)';
    const logs = [
      ['ncclSystemError: System call failed.', 'Last error:', said].map((line) => prefix + line).join('\n'),
      `DistBackendError('ncclSystemError: System call failed.\\nLast error:\\n${said}`,
      (info('a', 'Using network IB') + warn('shmutils.cc', said) + info('a', 'init.cc:1 -> 2')).replaceAll('\n', ' '),
    ];
    for (const log of logs) {
      const [{ diagnosis }] = await diagnoseText(log);
      assert(diagnosis.sentence.includes(`\`${said}\``), diagnosis.sentence);
      assert.match(diagnosis.suspects[0].title, /too little shared memory/);
    }
  });
});

describe('the faults of a log that ends without an error', () => {
  check('unmeasured', [
    ['nothing after the command', 'mpirun -np 2 -H a,b all_reduce_perf -g 8', /MPI itself/, /firewall/],
    ['one host, whose network is unused', info('a', ...SOCKETS, DIRECT, ...ranks(2)), /\(P2P\) copies/],
    [
      'one host without the library for RDMA',
      warn('ibvwrap.cc', 'Failed to open libibverbs.so[.1]') + info('a', DIRECT, ...ranks(2)),
      /\(P2P\) copies/,
    ],
    [
      'two hosts on sockets that have not connected',
      both(...SOCKETS, sent('Socket/0')),
      /interface/,
      /firewall/,
      /over TCP/,
    ],
    ['two hosts on sockets', both(...SOCKETS, sent('Socket/0'), 'Connected all rings'), /over TCP/, /on the interface/],
    [
      'hosts in different networks that have not met',
      info('a', 'Bootstrap : Using eno1:192.168.1.4<0>', ...SOCKETS) + info('b', 'Bootstrap : Using eno1:10.0.0.2<0>'),
      /on the interface/,
    ],
    [
      'hosts with two versions',
      `NCCL version 2.19.3+cuda12.1\nNCCL version 2.21.5+cuda12.4\n${both(nics('IB'))}`,
      /different NCCL versions/,
    ],
    [
      'hosts with two protocols',
      info('a', 'NCCL_PROTO set by environment to LL') + info('b', 'NCCL_PROTO set by environment to Simple'),
      /different NCCL environment variables/,
    ],
    ['channels with GPUDirect', both(nics('IB'), sent('IB/0/GDRDMA')), /ACS or the IOMMU/, /cannot reach each other/],
    ['a log that begins like JSON', `{'lr': 0.1}\n${both(...SOCKETS, 'Connected all rings')}`, /communicate over TCP/],
    ['a plugin that does not return', both('P2P plugin IBext_v8'), /network plugin/],
    [
      'sums in switches that are not set up',
      both(sent('IB/0/GDRDMA'), 'NVLS comm 0x1 headRank 0'),
      /^in-network reduction/,
    ],
    [
      'ranks that wait for others',
      both(...SOCKETS, 'comm 0x1 rank 0 nranks 4 - Init START'),
      /interface/,
      /not all ranks/,
    ],
    [
      'connected hosts with direct copies',
      both(...SOCKETS, DIRECT, 'Connected all trees'),
      /over TCP/,
      /\(P2P\) copies/,
    ],
    ['hosts of one rack', both(RACK, 'Channel 00/0 : 3[3] -> 4[0] via P2P/MNNVL'), /IMEX/],
    ['GPUs of one host on NICs', info('a', nics('IB'), sent('IB/0'), ...ranks(2)), /cannot reach each other/],
    [
      'a port for reports that is in use',
      warn('client_support.cc', 'Call to bind failed: Address already in use') + info('a', DIRECT),
      /\(P2P\) copies/,
    ],
    ['NICs that are named and not found', `NCCL_IB_HCA=mlx5_0\n${both(...SOCKETS)}`, /no RDMA NIC was found/],
    [
      'a plugin that is named and not used',
      `NCCL_NET_PLUGIN=spcx\n${both(...SOCKETS)}loss=3.2`,
      /named in `NCCL_NET_PLUGIN`/,
    ],
    [
      'a test of the NICs of one host that finds none',
      `NCCL_SHM_DISABLE=1\n${info('a', ...SOCKETS, sent('Socket/0'), ...ranks(2), 'Connected all rings')}`,
      /disables shared memory and no RDMA NIC was found/,
    ],
    ['an error that NCCL gets over', info('a', 'transport/net_ib/init.cc:370 -> 3', DIRECT), /\(P2P\) copies/],
    ['Libfabric on a host of a Cray', info('nid001264', sent('AWS Libfabric/0/GDRDMA')), /Slingshot/],
    ['channels over EFA', both(sent('AWS Libfabric/0/GDRDMA')), /security group/],
    ['a training that runs over TCP', `${both(...SOCKETS, sent('Socket/0'))}loss=3.2`, /communicate over TCP/],
    [
      'GPUs of one host on sockets',
      info('a', ...SOCKETS, sent('Socket/0'), ...ranks(2)),
      /GPUs of the host communicate over TCP/,
    ],
  ]);
});

describe('a log of a program that has ended well', () => {
  it('is not taken for a hang', async () => {
    const [{ diagnosis }] = await diagnoseText(info('a', DIRECT, ...ranks(2), 'comm 0x1 rank 0 - Destroy COMPLETE'));
    assert.doesNotMatch(diagnosis.sentence, /hang/);
  });
});

describe('a log with the average of a benchmark and without its rows', () => {
  it('is not taken for a hang', async () => {
    const [{ diagnosis }] = await diagnoseText(
      'mpirun -np 16 all_reduce_perf -b 8 -e 1G\n# Avg bus bandwidth : 18.3\n',
    );
    assert.deepEqual([diagnosis.verdict, diagnosis.suspects], ['unmeasured', []]);
    assert.doesNotMatch(diagnosis.sentence, /hang/);
  });

  it('is judged like a row if the command has one size', async () => {
    const on = async (command: string, rate: number) =>
      (await diagnoseText(`2 nodes with 8 H100\n${command}\n# Avg bus bandwidth    : ${rate}\n`))[0];
    const sound = await on('mpirun -np 2 \\\n  all_reduce_perf -b 8G -e 8192M -g 8', 470.5);
    assert.deepEqual([sound.ranks, sound.diagnosis.verdict], [16, 'asExpected']);
    const [{ size, busBandwidth }] = sound.diagnosis.rows;
    assert.deepEqual([size, Math.round(busBandwidth / 1e8)], [2 ** 33, 4705]);
    assert.equal((await on('all_reduce_perf -b 1G -e 1G -g 1', 18.3)).diagnosis.verdict, 'slow');
  });
});
