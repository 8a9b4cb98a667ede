import assert from 'node:assert/strict';
import { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { showPluginOutput } from '../../cli/plugin-output.ts';
import { showProgress } from '../../driver/progress.ts';
import type { RunRecord } from '../../runtime/api/run.ts';

/** Keeps the lines that a terminal would show. */
class Terminal extends Writable {
  readonly isTTY = true;
  readonly columns = 100;
  text = '';
  override _write(piece: Buffer, _: string, done: () => void): void {
    this.text += stripVTControlCharacters(String(piece));
    done();
  }
  cursorTo(): void {}
  clearLine(): void {
    this.text = this.text.slice(0, this.text.lastIndexOf('\n') + 1);
  }
}

const record = (type: string) => ({ type, nPoints: 4, nRepeats: 1 }) as RunRecord;

describe('progress in a terminal', () => {
  const { env } = process;
  beforeEach(() => {
    process.env = { TERM: 'xterm' };
  });
  afterEach(() => {
    process.env = env;
  });

  it('is one line with a bar, failures and a note, which is gone at the end', async () => {
    const terminal = new Terminal();
    const progress = showProgress('rings', terminal, ({ type }) => (type === 'header' ? '' : 'best 3 ms'));
    try {
      progress.record(record('header'));
      assert.match(terminal.text, /^. rings ░{20} 0\/4 points$/);
      for (const type of ['summary', 'failure']) progress.record(record(type));
      while (!terminal.text.includes('2/4')) await sleep(20);
      assert.match(terminal.text, /^. rings █{10}░{10} 2\/4 points, .*1 failed, best 3 ms$/);
    } finally {
      progress.end();
    }
    assert.equal(terminal.text, '');
  });

  it('fills the bar during a single long run', () => {
    const terminal = new Terminal();
    const progress = showProgress('long', terminal);
    progress.record({ ...record('header'), nPoints: 1 } as RunRecord);
    progress.underway({ runs: 0.25, mayEndEarly: false });
    const shown = terminal.text;
    progress.end();
    assert.match(shown, /^. long █{5}░{15} 0\/1 points/);
  });

  it('does not return for the records of cancelled runs, which arrive after its end', () => {
    const terminal = new Terminal();
    const progress = showProgress('long', terminal);
    progress.end();
    progress.record(record('unfinished'));
    const shown = terminal.text;
    progress.end();
    assert.equal(shown, '');
  });

  it('stays below the whole lines that plugins print', () => {
    const terminal = new Terminal();
    const progress = showProgress('rings', terminal);
    progress.record(record('header'));
    const output = showPluginOutput(terminal);
    for (const text of ['a\nb', 'c\n', 'd']) output.add(text);
    output.end();
    const shown = terminal.text;
    progress.end();
    assert.match(shown, /^a\nbc\nd\n. rings ░+ 0\/4 points$/);
    assert.equal(terminal.text, 'a\nbc\nd\n');
  });
});
