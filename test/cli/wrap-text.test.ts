import assert from 'node:assert/strict';
import { drawTable } from '../../cli/print/draw-table.ts';
import { wrapText } from '../../cli/print/wrap-text.ts';

describe('the text of a table cell', () => {
  it('breaks at a blank, else after punctuation, else inside the word', () => {
    assert.deepEqual(wrapText('a well-known  rule', 12), ['a well-known', 'rule']);
    assert.deepEqual(wrapText('runs/2026/first', 12), ['runs/2026/', 'first']);
    assert.deepEqual(wrapText('bandwidth', 4), ['band', 'widt', 'h']);
  });

  it('counts a wide character as two columns', () => assert.deepEqual(wrapText('日本語', 5), ['日本', '語']));

  it('makes its row higher', () => {
    const columns = [
      { head: 'n', cells: ['10'], align: 'right' },
      { head: 'text', cells: ['two words'], align: 'left', width: 5 },
    ] as const;
    assert.deepEqual(drawTable(columns, 1, false).split('\n'), [
      '┌────┬───────┐',
      '│  n │ text  │',
      '├────┼───────┤',
      '│ 10 │ two   │',
      '│    │ words │',
      '└────┴───────┘',
      '',
    ]);
  });
});
