import assert from 'node:assert/strict';
import { createTimeLeft, formatDuration } from '../../../../runtime/base/units/time-left.ts';

describe('time left', () => {
  it('is unknown at first, then assumes a constant pace', () => {
    const left = createTimeLeft(0);
    assert.equal(left.words(5000), undefined);
    left.note(1000, { done: 10, total: 100 });
    assert.equal(left.words(1000), undefined);
    left.note(2000, { done: 20, total: 100 });
    assert.equal(left.words(2000), 'about 8 s left');
  });

  it('increases when the pace slows down, also before the next point ends', () => {
    const left = createTimeLeft(0);
    for (let s = 1; s <= 10; s++) left.note(s * 1000, { done: s * 10, total: 200 });
    assert.equal(left.words(10_000), 'about 10 s left');
    for (let s = 11; s <= 30; s++) left.note(s * 1000, { done: 90 + s, total: 200 });
    assert.equal(left.words(30_000), 'about 1 min left');
    assert.equal(left.words(60_000), 'about 4 min left');
  });

  it('comes from the steps of a single long run, and is an upper bound if the run may end early', () => {
    for (const [mayEndEarly, words] of [
      [false, 'about 3 min left'],
      [true, 'at most 3 min left'],
    ] as const) {
      const left = createTimeLeft(0);
      left.note(0, { done: 0, total: 1 });
      for (let s = 1; s <= 20; s++) left.noteUnderway(s * 1000, { runs: s / 200, mayEndEarly });
      assert.equal(left.words(20_000), words);
    }
  });

  it('does not count the time before the first step', () => {
    const left = createTimeLeft(0);
    left.note(0, { done: 0, total: 3 });
    left.noteUnderway(7000, { runs: 0, mayEndEarly: false });
    left.noteUnderway(9000, { runs: 2 / 80, mayEndEarly: false });
    left.noteUnderway(12_000, { runs: 5 / 80, mayEndEarly: false });
    assert.equal(left.words(12_000), 'about 4 min left');
  });

  it('appears only when it is about right, however long the first step takes', () => {
    for (const delay of [0, 2000, 8000, 24_000, 100_000]) {
      const left = createTimeLeft(0);
      left.note(0, { done: 0, total: 1 });
      const estimates: string[] = [];
      // The steps after the first take an hour.
      for (let ms = 1; ms < 150_000; ms += 400) {
        left.noteUnderway(delay + ms, { runs: ms / 3_600_000, mayEndEarly: false });
        estimates.push(left.words(delay + ms) ?? '');
      }
      const shown = estimates.slice(estimates.findIndex(Boolean));
      for (const words of shown) assert.match(words, /^about (1 h|5\d min) left$/, `after ${delay} ms`);
    }
  });

  it('appears after a minute if each point takes twice as long as the previous one', () => {
    const left = createTimeLeft(0);
    const shown = [1, 2, 3, 4, 5, 6].map((done) => {
      const now = 1000 * (2 ** done - 1);
      left.note(now, { done, total: 7 });
      return left.words(now) !== undefined;
    });
    assert.equal(shown.indexOf(true), 5);
  });

  it('is undefined for a finished run', () => {
    const left = createTimeLeft(0);
    left.note(5000, { done: 4, total: 4 });
    assert.equal(left.words(5000), undefined);
  });

  it('is rounded to its accuracy', () => {
    assert.deepEqual([200, 7400, 42_000, 59_000, 150_000, 7_000_000].map(formatDuration), [
      '1 s',
      '7 s',
      '40 s',
      '1 min',
      '3 min',
      '2 h',
    ]);
  });
});
