import assert from 'node:assert/strict';
import { runEngine } from './engine.ts';

const KiB = 1024;
const tree = ['fatTree', { arity: 4, levels: 2 }] as const;

describe('engine packet', () => {
  it('simulates flits if that takes less than a second, otherwise packets, and reports which', () => {
    for (const [size, sharing] of [
      [32 * KiB, 'flit'],
      [4096 * KiB, 'packet'],
    ] as const) {
      const { engine, time } = runEngine('packet', tree, 'ring', size);
      assert.equal(engine, `packet(sharing: ${sharing})`);
      const same = runEngine('packet', tree, 'ring', size, { sharing });
      assert.equal(same.engine, undefined);
      assert.equal(time, same.time);
    }
  });

  it('reduces eight times as fast as a rank receives, and with at least 128 GB/s', () => {
    const S = 512 * KiB;
    for (const [bandwidth, speed] of [
      [1e9, 128e9],
      [16e9, 128e9],
      [450e9, 3600e9],
    ]) {
      const { metrics } = runEngine('packet', ['switched', { nodes: 8, bandwidth }], 'ring', S);
      // Seven chunks of an eighth of the message each.
      assert.ok(Math.abs(metrics!.aggregationTime! / ((7 * S) / 8 / speed) - 1) < 1e-3);
    }
  });

  it('accepts delays for which the buffers hold more packets than the run has', () => {
    const small = { payload: 1, flit: 1 };
    const each: Record<string, string | number>[] = [
      { headFlits: 5 },
      { headFlits: 0, ...small },
      { flowControl: 'message', ...small },
    ];
    for (const options of each) {
      const { time } = runEngine('packet', tree, 'ring', 4 * KiB, { routerDelay: 10, sharing: 'packet', ...options });
      // A ring of 16 ranks takes 30 steps, over one switch or three.
      assert.ok(time >= 300 && time < 901, `${time} s`);
    }
  });
});
