import assert from 'node:assert/strict';
import type { PlayedSchedule } from '../../../runtime/api/network-picture.ts';
import { holdingsAfter } from '../../../runtime/collectives/schedule/holdings.ts';

/** Three ranks: all to rank 0, and back. */
const schedule: PlayedSchedule = {
  algorithm: 'toFirst',
  nRanks: 3,
  nChunks: 1,
  stepsPerPhase: 1,
  ways: [
    [1, 0],
    [2, 0],
    [0, 1],
    [0, 2],
  ],
  steps: [
    [
      [1, 0, 1, 0],
      [1, 0, 1, 1],
    ],
    [
      [0, 0, 1, 2],
      [0, 0, 1, 3],
    ],
  ],
};

describe('contributions that ranks hold', () => {
  const after = (step: number) => {
    const { contributions, finished } = holdingsAfter(step, schedule)!;
    return [0, 1, 2].map((rank) => [contributions(rank, 0).join(), finished(rank)]);
  };

  it('are their own before the first step, then also received ones', () => {
    assert.deepEqual(after(0), [
      ['0', 0],
      ['1', 0],
      ['2', 0],
    ]);
    assert.deepEqual(after(1), [
      ['0,1,2', 1],
      ['1', 0],
      ['2', 0],
    ]);
    assert.deepEqual(after(2), [
      ['0,1,2', 1],
      ['0,1,2', 1],
      ['0,1,2', 1],
    ]);
  });

  it('are sent as they were before the step', () => {
    const swap = {
      ...schedule,
      nRanks: 2,
      ways: [
        [0, 1],
        [1, 0],
      ],
      steps: [
        [
          [1, 0, 1, 0],
          [1, 0, 1, 1],
        ],
      ],
    } as PlayedSchedule;
    const { contributions } = holdingsAfter(1, swap)!;
    assert.deepEqual(
      [contributions(0, 0), contributions(1, 0)],
      [
        [0, 1],
        [0, 1],
      ],
    );
  });

  it('support more than 32 ranks', () => {
    const large = { ...schedule, nRanks: 40, steps: [] };
    assert.deepEqual(holdingsAfter(0, large)!.contributions(39, 0), [39]);
  });
});
