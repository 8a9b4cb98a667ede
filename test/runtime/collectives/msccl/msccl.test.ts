import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { FileError } from '../../../../runtime/base/files/file-error.ts';
import { readProgram } from '../../../../runtime/collectives/msccl/program.ts';
import { proveProgram } from '../../../../runtime/collectives/msccl/prove.ts';
import { scheduleOf } from '../../../../runtime/collectives/msccl/to-schedule.ts';
import { proveAllReduce } from '../../../../runtime/collectives/proof/prove.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { transfersOf } from '../../../conformance/reference-executor.ts';
import { topology } from '../../plugins/topologies/topology.ts';
import { type BlockText, xmlOf } from './programs.ts';

const read = (xml: string) => {
  const program = readProgram(xml);
  return scheduleOf(program, proveProgram(program));
};
const stepsOf = (xml: string) => {
  const schedule = read(xml);
  assert.equal(proveAllReduce(schedule), undefined);
  return Array.from({ length: schedule.nSteps }, (_, step) =>
    transfersOf(schedule, step)
      .map(({ op, chunk, count, src, dst }) => `${op} ${chunk}+${count} ${src}>${dst}`)
      .sort(),
  );
};

const pair = (peer: number, steps: readonly string[]): BlockText => ({ send: peer, recv: peer, steps });

describe('a program of MSCCL', () => {
  it('is a schedule with the messages that it sends', () => {
    const halves = xmlOf(2, [
      [pair(1, ['s i1', 'rrc i0', 's i0', 'r i1'])],
      [pair(0, ['s i0', 'rrc i1', 's i1', 'r i0'])],
    ]);
    assert.deepEqual(stepsOf(halves), [
      ['reduce 0+1 1>0', 'reduce 1+1 0>1'],
      ['copy 0+1 0>1', 'copy 1+1 1>0'],
    ]);
  });

  it('takes the time of its messages: half of 64 MiB twice at 16 GB/s', () => {
    const network = topology('ring', { nodes: 2, bandwidth: 16e9, latency: 0 });
    const schedule = read(readFileSync('test/fixtures/networks/msccl.xml', 'utf8'));
    const { time } = simulateAnalytic(network, schedule, 2 ** 26);
    assert.ok(Math.abs(time / (2 ** 26 / 16e9) - 1) < 1e-13, String(time));
  });

  it('can store received chunks in scratch and reduce them later, several at once', () => {
    const exchange = (peer: number) => [pair(peer, ['s i0 s0 2', 'r i0 s0 2', 're s0 i0', 're s1 i1'])];
    assert.deepEqual(stepsOf(xmlOf(2, [exchange(1), exchange(0)])), [['reduce 0+2 0>1', 'reduce 0+2 1>0']]);
  });

  it('can write its result to the output buffer', () => {
    const exchange = (peer: number) => [pair(peer, ['s i0 s0', 'cpy i0 o0', 'r i0 s0', 're s0 o0'])];
    assert.deepEqual(stepsOf(xmlOf(1, [exchange(1), exchange(0)], 'inplace="0" outofplace="1"')), [
      ['reduce 0+1 0>1', 'reduce 0+1 1>0'],
    ]);
  });

  it('can reduce and send a chunk without storing it', () => {
    const ring = xmlOf(1, [
      [{ send: 1, recv: 2, steps: ['s i0', 'rcs i0'] }],
      [{ send: 2, recv: 0, steps: ['rrs i0', 'r i0'] }],
      [{ send: 0, recv: 1, steps: ['rrcs i0'] }],
    ]);
    assert.deepEqual(stepsOf(ring), [['reduce 0+1 0>1'], ['reduce 0+1 1>2'], ['copy 0+1 2>0'], ['copy 0+1 0>1']]);
  });

  const wrong = (gpus: readonly (readonly BlockText[])[], nChunks = 1, attributes?: string) => {
    try {
      read(xmlOf(nChunks, gpus, attributes));
    } catch (error) {
      const { line, column, message } = error as FileError;
      return `${line}:${column} ${message}`;
    }
    return 'read';
  };
  const done = pair(0, ['s i0', 'r i0']);

  for (const [what, gpus, message, nChunks] of [
    [
      'waits in a circle',
      [[pair(1, ['rrc i0', 's i0'])], [pair(0, ['r i0', 's i0'])]],
      '4:4 deadlock: thread blocks wait for each other at this step of GPU 0, with those on line 10',
    ],
    [
      'waits for a message that nobody sends',
      [[pair(1, ['rrc i0', 's i0', 'r i0'])], [done]],
      '6:4 GPU 0 waits forever for a message from GPU 1 on channel 0',
    ],
    [
      'sends what nobody receives',
      [[pair(1, ['rrc i0', 's i0', 's i0'])], [done]],
      '6:4 GPU 1 never receives what GPU 0 sends it here on channel 0',
    ],
    [
      'lacks a contribution',
      [[pair(1, ['r i0', 's i0'])], [done]],
      '4:4 expected the contribution of GPU 0 once in chunk 0 of GPU 0, found none',
    ],
    [
      'has one twice',
      [[pair(1, ['rrc i0', 's i0'])], [pair(0, ['s i0', 'rrc i0'])]],
      '11:4 expected the contribution of GPU 1 once in chunk 0 of GPU 1, found it 2 times',
    ],
    [
      'reads a place that is empty',
      [[pair(1, ['re s3 i0'])], []],
      '4:4 GPU 0 reads chunk 3 of `s` before it is written',
    ],
    [
      'receives another number of chunks',
      [[pair(1, ['s i0'])], [pair(0, ['rrc i0 i0 2'])]],
      '9:4 GPU 0 sends 1 chunks, found a step for 2',
    ],
    [
      'adds up different chunks',
      [[pair(1, ['s i0'])], [pair(0, ['rrc i1'])]],
      '9:4 expected two sums of one chunk, found sums of chunks 1 and 0',
      2,
    ],
  ] as const) {
    it(`that ${what} is rejected with its position`, () => assert.equal(wrong(gpus, nChunks), message));
  }

  it('with a race between thread blocks is rejected', () => {
    // A GPU can add received data before it has sent its own.
    const apart = (peer: number, ...wait: string[]): readonly BlockText[] => [
      { send: peer, steps: ['s i0'] },
      { recv: peer, steps: [['rrc i0', ...wait].join(' < ')] },
    ];
    assert.match(
      wrong([apart(1), apart(0)]),
      /expected the contribution of GPU \d once in chunk 0 of GPU \d, found it 2/,
    );
    assert.equal(wrong([apart(1, '0.0'), apart(0, '0.0')]), 'read');
  });

  for (const [from, to, message] of [
    ['coll="allreduce"', 'coll="allgather"', '1:1 expected a multiple of the 2 GPUs in `nchunksperloop`, found 1'],
    [
      'coll="allreduce"',
      'coll="custom"',
      '1:1 expected `allreduce`, `allgather`, `reducescatter` or `alltoall` in `coll`, found `custom`',
    ],
    ['ngpus="2"', 'ngpus="3"', '1:1 `ngpus` is 3, found 2 elements `gpu`'],
    [
      'type="s"',
      'type="send"',
      '4:4 expected a step of type `s`, `r`, `rcs`, `rrc`, `rrs`, `rrcs`, `cpy`, `re`, `nop`, found `send`',
    ],
    ['cnt="1"', 'cnt="0"', '4:4 expected an integer from 1 to 65536 in `cnt`, found `0`'],
    ['<step s="0"', '<stop s="0"', '4:4 expected the element `step`, found `stop`'],
    ['s="1"', 's="2"', '5:4 steps must be numbered from 0 without gaps, expected 1, found 2'],
    [' </gpu>', '', '14:1 missing end tag for element gpu'],
  ] as const) {
    it(`reports for ${to || 'a missing end'}: ${message}`, () => {
      const text = xmlOf(1, [[pair(1, ['s i0', 'rrc i0'])], [pair(0, ['s i0', 'rrc i0'])]]).replace(from, to);
      assert.throws(
        () => read(text),
        ({ line, column, message: found }: FileError) => {
          assert.equal(`${line}:${column} ${found}`.startsWith(message), true, `${line}:${column} ${found}`);
          return true;
        },
      );
    });
  }
});
