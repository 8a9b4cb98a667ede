/** Algorithms that `run` others. Each run includes the proof of the whole schedule. */
import assert from 'node:assert/strict';
import { timeOfLine } from '../operations/collective/timed-text.ts';
import { declared } from './topology-aware.ts';

const assertClose = (found: number, expected: number): void =>
  assert.ok(Math.abs(found / expected - 1) < 1e-6, `${found} against ${expected}`);

const TORUS = 'torus(4, 4, bandwidth: 1 GB/s, latency: 1 ms)';

describe('a composed algorithm', () => {
  it('runs its groups in the same steps', async () => {
    const inLockstep = declared('twoLevels').replace('chunks g', 'chunks g schedule lockstep');
    assertClose(await timeOfLine(`allreduce 16 GB on ${TORUS} using twoLevels(4)`, inLockstep), 6 * 4.001 + 6 * 1.001);
  });

  for (const algorithm of ['ring', 'doubleBinaryTree', 'multitree', 'swing', 'bucket', 'chain']) {
    it(`takes the time of ${algorithm} if it only calls that`, async () => {
      const line = `allreduce 1 GB on ${TORUS} using`;
      const wrapper = `algorithm own { chunks 3 run allreduce 0 .. 2 on ranks() using ${algorithm} }`;
      assertClose(await timeOfLine(`${line} own`, wrapper), await timeOfLine(`${line} ${algorithm}`));
    });
  }

  for (const algorithm of [
    'halvingDoubling',
    'bidirectionalRing',
    'bruck',
    'direct',
    'multitree',
    'swing',
    'twoLevels(2)',
  ]) {
    it(`gives shard i of ${algorithm} to rank i`, async () => {
      const mixed = declared('twoLevels').replace('twoLevels', 'mixed').replace('using inner', 'using ring');
      for (const name of ['twoLevels', 'mixed']) {
        const line = `allreduce 16 GB on ${TORUS} using ${name}(4, ${algorithm}, ${algorithm})`;
        assert.ok((await timeOfLine(line, declared('twoLevels') + mixed)) >= 7.5);
      }
    });
  }

  for (const algorithm of ['multitree', 'treePacking']) {
    it(`keeps ${algorithm} on the links of its group`, async () => {
      const text = `algorithm own {
        for i in 0 ..< 4 { run allreduce 0 on 4 * i ..< 4 * i + 4 using ${algorithm} }
        for i in 0 ..< 4 { run allreduce 0 on i ..< n by 4 using ${algorithm} }
      }`;
      const alone = await timeOfLine(`allreduce 1 GB on ring(4, bandwidth: 1 GB/s, latency: 1 ms) using ${algorithm}`);
      const time = await timeOfLine(`allreduce 1 GB on ${TORUS} using own`, text);
      assert.ok(time >= alone && time <= 2.000001 * alone, `${time} against twice ${alone}`);
    });
  }

  it('connects a group through other ranks if it has no other path', async () => {
    const text = `algorithm hop for broadcast { step { copy 0 from 0 to 1 via shortestPath(0, 1) } }
      algorithm own for broadcast { run broadcast 0 on [0, 2] using hop run broadcast 0 on [2, 1] using hop }`;
    assertClose(await timeOfLine('broadcast 1 GB on line(3, bandwidth: 1 GB/s) using own', text), 2);
  });

  for (const algorithm of ['ring(channels: 2)', 'swing', 'halvingDoubling']) {
    it(`takes the time of ${algorithm} in any order of ranks and chunks`, async () => {
      const text = `algorithm own { chunks 3 run allreduce [2, 0, 1] on reversed(ranks()) using ${algorithm} }`;
      const line = `allreduce 1 GB on ${TORUS} using`;
      assertClose(await timeOfLine(`${line} own`, text), await timeOfLine(`${line} ${algorithm}`));
    });
  }

  it('finds the ring of an irregular network as a direct run does', async () => {
    const line = 'allreduce 1 GB on randomRegular(16, 3, bandwidth: 1 GB/s) using';
    for (const ranks of ['ranks()', 'reversed(ranks())']) {
      const text = `algorithm own { run allreduce 0 on ${ranks} using bidirectionalRing }`;
      assertClose(await timeOfLine(`${line} own`, text), await timeOfLine(`${line} bidirectionalRing`));
    }
  });

  for (const send of ['run broadcast c on ranks() using hop', 'step { copy c from 0 to 1 via [] }']) {
    it(`uses both of two parallel links in \`${send}\``, async () => {
      const text = `topology pair { node v[2] link v[0] <-> v[1] (bandwidth: 1 GB/s, lanes: 2) }
        algorithm hop for broadcast { step { copy 0 from 0 to 1 via [] } }
        algorithm own for broadcast { chunks 4 for c in 0 ..< 4 { ${send} } }`;
      assertClose(await timeOfLine('broadcast 2 GB on pair using own', text), 1);
    });
  }

  it('keeps the channels of a called algorithm, which ECMP hashes separately', async () => {
    const wrappers = `algorithm inner { run allreduce 0 on ranks() using ring(channels: 8) }
      algorithm outer { run allreduce 0 on ranks() using inner }`;
    const timeOf = (algorithm: string): Promise<number> =>
      timeOfLine(
        `allreduce 1 GB on leafSpine(4, 1, 4, bandwidth: 4 GB/s, spineBandwidth: 1 GB/s) using ${algorithm}\nroutes ecmp`,
        wrappers,
      );
    const expected = await timeOf('ring(channels: 8)');
    assert.ok(expected < 0.9 * (await timeOf('ring')));
    assertClose(await timeOf('outer'), expected);
  });

  it('has the first rank as root, and mixes calls with steps', async () => {
    const text = `algorithm toLast for reduce { for r in 1 ..< n { step { reduce 0 from r - 1 to r } } }
      algorithm own {
        for group in [[1, 0, 2], [5, 3, 4]] { run reduce 0 on group using toLast }
        step { reduce 0 from 1 to 5 reduce 0 from 5 to 1 }
        for group in [[1, 0, 2], [5, 3, 4]] { run broadcast 0 on group using chain(chunks: 2) }
      }`;
    assertClose(
      await timeOfLine('allreduce 1 GB on switched(6, bandwidth: 1 GB/s) using own\nfidelity analytic', text),
      2 + 1 + 1.5,
    );
  });
});
