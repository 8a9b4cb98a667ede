import assert from 'node:assert/strict';
import fs, { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mock } from 'node:test';
import { readPlain, writePlain } from '../../../../runtime/host/files/plain-files.ts';
import { tailLines, tailText } from '../../../../runtime/host/files/tail-file.ts';

describe('following the files of a run', () => {
  let file: string;
  let text: string;
  const add = (piece: string): void => {
    text += piece;
  };
  beforeEach(() => {
    file = path.join(mkdtempSync(path.join(tmpdir(), 'syncline-follow-')), 'run.jsonl');
    text = '';
  });
  afterEach(() => {
    mock.restoreAll();
    syncBuiltinESMExports();
    rmSync(path.dirname(file), { recursive: true });
  });

  it('joins a character that is written in two parts', () => {
    const read = tailText(file, add);
    for (const byte of Buffer.from('5 µs')) {
      appendFileSync(file, Buffer.of(byte));
      read();
    }
    assert.equal(text, '5 µs');
  });

  /** On NFS, a handle of a file that another machine has replaced fails with ESTALE (nfs(5), open(2)). */
  function failOnce(name: 'readSync' | 'readFileSync'): void {
    mock.method(fs, name).mock.mockImplementationOnce(() => {
      throw Object.assign(new Error('stale file handle'), { code: 'ESTALE' });
    });
    syncBuiltinESMExports();
  }

  it('passes on each line once, also if the sorted file replaces unread lines on NFS', () => {
    const read = tailLines(file, add);
    const long = 'é'.repeat(200_000);
    read();
    appendFileSync(file, `header\nb\n${long}\nb\nha`);
    read();
    assert.equal(text, `header\nb\n${long}\nb\n`);
    writePlain(file, `header\na\nb\nb\nb\nhalf\n${long}\nend\n`);
    failOnce('readSync');
    read();
    read();
    assert.equal(text, `header\nb\n${long}\nb\na\nb\nhalf\nend\n`);
  });

  it('reads the log and the metadata again after ESTALE', () => {
    const read = tailText(file, add);
    appendFileSync(file, 'no line ');
    read();
    appendFileSync(file, 'break');
    failOnce('readSync');
    read();
    failOnce('readFileSync');
    assert.deepEqual([text, readPlain(file)], ['no line break', 'no line break']);
  });

  it('keeps no file open, which Windows could not replace', () => {
    appendFileSync(file, 'header\n');
    const [opened, closed] = [mock.method(fs, 'openSync'), mock.method(fs, 'closeSync')];
    syncBuiltinESMExports();
    tailLines(file, add)();
    assert.deepEqual([opened.mock.callCount(), closed.mock.callCount()], [1, 1]);
  });
});
