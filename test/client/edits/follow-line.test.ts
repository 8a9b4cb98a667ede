import assert from 'node:assert/strict';
import { followLine } from '../../../client/edits/follow-line.ts';

describe('followLine', () => {
  const CASES: readonly (readonly [name: string, edited: string, line: number | undefined])[] = [
    ['stays after a new indentation and other line ends', 'a\r\n  b\r\nc', 2],
    ['moves below inserted lines', 'x\ny\na\nb\nc', 4],
    ['moves up after a removed line', 'b\nc', 1],
    ['finds an edited line', 'x\na\nb2\nc', 3],
    ['loses a removed line', 'a\nc', undefined],
  ];
  for (const [name, edited, line] of CASES) it(name, () => assert.equal(followLine('a\nb\nc', edited, 2), line));
});
