import assert from 'node:assert/strict';
import { expectIssues } from '../../../language/marks.ts';
import { runText } from '../../operations/run-text.ts';

const weak = (rest: string) => `weakLink(ring(4, bandwidth: 1 GB/s), from: 0, to: 1, ${rest})`;
const reduced = async (topology: string) => (await runText(`allreduce 4 MB on ${topology} using ring`))[0].time!;

const TRAINED = 'train quadratic([1]) with sgd(0.1) across workers(4, computeTime: 100 ms, gradient: 4 MB)';
const seconds = async (topology: string, rest = 'using ring for 20 steps') =>
  (await runText(`${TRAINED} on ${topology} ${rest}`))[0].wallClock!;

describe('weakLink', () => {
  it('slows an all-reduce down by the same factor as its cable', async () => {
    const whole = await reduced('ring(4, bandwidth: 1 GB/s)');
    assert(Math.abs((await reduced(weak('speed: 10%'))) / whole - 10) < 1e-9);
  });

  it('is avoided by a ring that can, unless it is not noticed or becomes slow during the run', async () => {
    const torus = 'torus(4, 4, bandwidth: 1 GB/s)';
    const whole = await reduced(torus);
    const slowdown = async (rest: string) => (await reduced(`weakLink(${torus}, from: 0, to: 1${rest})`)) / whole;
    assert(Math.abs((await slowdown('')) - 1) < 1e-9);
    assert(Math.abs((await slowdown(', noticed: false')) - 10) < 1e-9);
    const run = `train quadratic([1]) with sgd(0.1) across workers(16, computeTime: 100 ms, gradient: 4 MB)`;
    const [late] = await runText(`${run} on weakLink(${torus}, from: 0, to: 1, after: 1 ms) using ring for 1 steps`);
    assert(Math.abs(late.wallClock! - (0.1 + 10 * whole)) < 1e-9, String(late.wallClock));
  });

  it('leaves a GPU in its node if its NVLink is slower than its NIC', async () => {
    const timeOf = async (noticed: boolean) => {
      const network = `weakLink(h100(4), from: 3, to: 32, noticed: ${noticed})`;
      return (await runText(`allreduce 64 MiB on ${network} using nccl(algorithm: NVLS)`))[0].time!;
    };
    assert(Math.abs((await timeOf(true)) / (await timeOf(false)) - 1) < 0.1);
  });

  it('does not change what `nccl` and `best` select if it is not noticed', async () => {
    const cable = 'leafSpine(2, 4, 2, bandwidth: 1 GB/s, latency: 0 s), 0, 8, speed: 5%';
    for (const algorithm of ['nccl', 'best']) {
      const timeOn = async (network: string) =>
        (await runText(`allreduce 1 MB on ${network} using ${algorithm}`))[0].time!;
      const unnoticed = await timeOn(`weakLink(${cable}, noticed: false)`);
      assert(Math.abs(unnoticed / (await timeOn(`linkFault(${cable})`)) - 1) < 1e-9, algorithm);
      assert((await timeOn(`weakLink(${cable})`)) < 0.9 * unnoticed, algorithm);
    }
  });

  it('equals a permanent `linkFault` if it is not noticed, also for messages shorter than the latency', async () => {
    const cable = 'switched(4, bandwidth: 1 GB/s, latency: 1 ms), 0, 4, speed: 5%';
    for (const size of ['40 kB', '400 kB', '4 MB']) {
      const timeOn = async (network: string) =>
        (await runText(`allreduce ${size} on ${network} using ring\nfidelity flow`))[0].time!;
      const ratio = (await timeOn(`linkFault(${cable})`)) / (await timeOn(`weakLink(${cable}, noticed: false)`));
      assert(Math.abs(ratio - 1) < 1e-9, `${size}: ${ratio}`);
    }
  });

  it('equals a permanent `linkFault` if `best` views the network as another grid, whose paths differ', async () => {
    const torus = 'torus(2, 4, bandwidth: 1 GB/s, latency: 5 us)';
    const cable = `${torus}, 0, 1, speed: 10%`;
    const timeOn = async (network: string) => (await runText(`alltoall 64 MB on ${network} using best`))[0].time!;
    const permanent = (await timeOn(`linkFault(${cable})`)) / (await timeOn(`weakLink(${cable}, noticed: false)`));
    assert(Math.abs(permanent - 1) < 1e-9, String(permanent));
    const afterTheEnd = (await timeOn(`linkFault(${cable}, after: 1 h)`)) / (await timeOn(torus));
    assert(Math.abs(afterTheEnd - 1) < 1e-9, String(afterTheEnd));
  });

  it('equals a permanent `linkFault` if hundreds of flows share a link', async () => {
    const cable = 'switched(6, bandwidth: 80 Gbps, latency: 1 us), 0, 6, speed: 10%';
    const timeOn = async (network: string) =>
      (await runText(`allreduce 10 kB on ${network} using treePacking(chunks: 128)`))[0].time!;
    const ratio = (await timeOn(`linkFault(${cable})`)) / (await timeOn(`weakLink(${cable}, noticed: false)`));
    assert(Math.abs(ratio - 1) < 1e-9, String(ratio));
  });

  it('is noticed around another weak link that is not', async () => {
    const inner = 'weakLink(torus(4, 4, bandwidth: 1 GB/s), from: 10, to: 11, speed: 99%, noticed: false)';
    const whole = await reduced('torus(4, 4, bandwidth: 1 GB/s)');
    for (const to of [1, 3, 4, 12]) assert((await reduced(`weakLink(${inner}, from: 0, to: ${to})`)) < 1.02 * whole);
  });

  it('routes messages around a broken cable', async () => {
    // Cables carry data in both directions, so messages on the long path meet no others.
    const whole = await reduced('ring(4, bandwidth: 1 GB/s)');
    assert(Math.abs((await reduced(weak('speed: 0'))) / whole - 1) < 1e-9);
  });

  it('changes the network during a run, from `after` on', async () => {
    // A step takes 106 ms; the tenth one starts to reduce at 1.054 s, and takes 160 ms.
    const [before, later] = [0.106, 0.16];
    const found = await seconds(weak('speed: 10%, after: 1 s'));
    assert(Math.abs(found - (9 * before + 11 * later)) < 1e-9, String(found));
  });

  it('reports a network that is disconnected, as a warning if that happens only during the run', () =>
    expectIssues(`
      topology cut = weakLink(line(4, bandwidth: 1 GB/s), from: 1, to: 2, speed: 0)
                                                                          ^^^^^^^^ topology/disconnected
      topology late = weakLink(line(4, bandwidth: 1 GB/s), from: 1, to: 2, speed: 0, after: 1 s)
                                                                                     ^^^^^^^^^^ warning topology/disconnected
    `));

  it('ends a run with an error if messages cannot arrive', async () => {
    const line = 'weakLink(line(4, bandwidth: 1 GB/s), from: 1, to: 2, speed: 0, after: 1 s)';
    await assert.rejects(seconds(line), /from 1 s on, messages do not arrive: .*no path/);
  });

  it('rejects a pair of vertices without a cable, and names the cables that one of them has', () =>
    expectIssues(`
      topology a = weakLink(switched(4, bandwidth: 1 GB/s), from: 0, to: 2)
                                                                     ^^^^^ value/range there is no cable between 0 and 2 in \`switched(4, bandwidth: 1 GB/s)\`; 0 has cables to 4 (switch 0); the switch has the number 4
    `));
});
