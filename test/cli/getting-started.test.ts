import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { inFolder } from './call-cli.ts';

const page = readFileSync('docs/tutorial/first-experiment.md', 'utf8');
const programs = [...page.matchAll(/```syncline\n(.*?)```/gs)].map(([, program]) => program);
const commands = [...page.matchAll(/^syncline (.*)$/gm)].map(([, line]) => line);

describe('docs/tutorial/first-experiment.md', () => {
  it('contains steps that work as written, with claims that hold', () =>
    inFolder({}, async ({ path: folder, call }) => {
      assert.equal(programs.length, 4);
      assert.equal(commands.length, 5);
      let typed = '';
      for (const program of programs) {
        typed += `${program}\n`;
        await writeFile(path.join(folder, 'first.syncline'), typed);
        const { code, stdout } = await call(['check', 'first.syncline']);
        assert.deepEqual([code, stdout], [0, '']);
      }
      for (const line of commands) {
        const words = [...line.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain);
        const { code, stdout, stderr } = await call(words);
        assert.equal(code, 0, `${line}: ${stdout}${stderr}`);
      }
    }));

  it("quotes the editor's message about 12 ranks", () =>
    inFolder({ 'first.syncline': programs.join('\n').replace('(8,', '(12,') }, async ({ call }) => {
      const { stdout } = await call(['check', 'first.syncline']);
      assert.match(stdout, /needs a power-of-two number of ranks, found 12\n.*`fold: true`/);
    }));
});
