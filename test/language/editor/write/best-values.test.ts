import assert from 'node:assert/strict';
import type { FoundValues } from '../../../../runtime/api/write-request.ts';
import { writeTo } from './write-to.ts';

const FILE = `experiment tuned {
  train task with rule on net(speed: speed) for 10 steps
  search rate = 0.03 .. 10 log   // the step size
  search keep = 0 .. 0.98
  search rule = [
    sgd(lr: rate), momentum(lr: rate, momentum: keep)
  ]
  search (speed, size) = [(1 GB/s, 2), (2 GB/s, 4)]
  minimize wallClock within 60 runs
  expect wallClock <= 1 min
}
`;

function written(values: FoundValues['values'], file = FILE): string {
  const axes = [
    { name: 'rate', unit: '' },
    { name: 'speed', unit: 'B/s' },
  ];
  return writeTo(file, 'tuned', { found: { values, axes } });
}

describe('the best values of a search', () => {
  it('keep a setting that another varied method needs', () => {
    const text = written({ rate: 6.4, speed: 1e9, size: 2 }, FILE.replace('search rule', 'vary rule'));
    assert.match(text, /vary rate = \[6.4\].*\n {2}vary keep = \[0\]\n/);
  });

  it('replace its lines in the file', () => {
    const text = written({ rate: 6.4, keep: 0.85, rule: 'momentum(lr: rate, momentum: keep)', speed: 1e9, size: 2 });
    assert.equal(
      text,
      `experiment tuned {
  train task with rule on net(speed: speed) for 10 steps
  vary rule = [momentum(lr: 6.4, momentum: 0.85)]
  vary (speed, size) = [(1 GB/s, 2)]
  expect wallClock <= 1 min
}
`,
    );
  });

  it('leave out settings that do not matter', () => {
    const text = written({ rate: 6.4, rule: 'sgd(lr: rate)', speed: 1e9, size: 2 });
    assert.ok(!text.includes('keep'));
    assert.ok(text.includes('vary rule = [sgd(lr: 6.4)]'));
  });

  it('keep a setting that another line reads', () => {
    const file = FILE.replace('wallClock <= 1 min', 'wallClock <= 1 min where rate > 1');
    const text = written(
      { rate: 6.4, keep: 0.85, rule: 'momentum(lr: rate, momentum: keep)', speed: 1e9, size: 2 },
      file,
    );
    assert.ok(text.includes('vary rate = [6.4]   // the step size'));
    assert.ok(!text.includes('vary keep'));
  });

  it('replace statements that continue in the next line', () => {
    const file = (lines: string) => `experiment tuned {\n  train task with sgd(lr: rate) for 10 steps\n${lines}}\n`;
    const lines =
      '  search rate =\n    0.03 ..\n    10 log\n  minimize wallClock\n    + steps * 1 s\n    within 60 runs\n';
    assert.equal(written({ rate: 2 }, file(lines)), file('  vary rate = [2]\n'));
  });

  it('keep the quotes of texts, and a column that is named like a keyword', () => {
    const file = (lines: string) => `experiment tuned {\n${lines}  let best = 2 *\n    search\n}\n`;
    const lines = '  search name = ["rate", "b"]\n  minimize loss\n';
    assert.equal(written({ name: 'rate' }, file(lines)), file('  vary name = ["rate"]\n'));
  });

  it('need the experiment', () => assert.equal(writeTo(FILE, 'other', { found: { values: {}, axes: [] } }), FILE));
});
