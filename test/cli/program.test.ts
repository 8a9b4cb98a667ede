import assert from 'node:assert/strict';
import { readRunRequest } from '../../runtime/host/process/run-request.ts';
import { inFolder } from './call-cli.ts';
import { ERROR, RINGS } from './sample-files.ts';

describe('syncline', () => {
  it('prints a short help for -h, wraps its paragraphs, and lists templates and plugins apart', () =>
    inFolder({}, async ({ call }) => {
      const [short, long] = [await call(['new', '-h']), await call(['new', '--help'])].map(({ stdout }) => stdout);
      assert.doesNotMatch(short, /Examples:/);
      assert.ok(long.startsWith(short.slice(0, short.lastIndexOf('\n\n'))));
      assert.ok(
        long.split('\n').every((line) => line.length <= 100),
        long,
      );
      assert.match(short, /a template: "compare-allreduces",.*\n +for a plugin, a category: "topology",/s);
      assert.match((await call(['describe', 'straggler'])).stderr, /did you mean `stragglers`/);
    }));

  it('prints help and version', () =>
    inFolder({}, async ({ call }) => {
      const help = await call(['--help']);
      assert.equal(help.code, 0);
      for (const command of ['check', 'run', 'test', 'plan'])
        assert.match(help.stdout, new RegExp(`\\n {2}${command} `));
      assert.match((await call(['run', '--help'])).stdout, /Examples:\n {2}\$ syncline run /);
      assert.deepEqual(await call(['--version']), { code: 0, stdout: '1.2.3\n', stderr: '' });
    }));

  it('suggests the nearest command', () =>
    inFolder({}, async ({ call }) => {
      const command = await call(['chekc', 'a.syncline']);
      assert.equal(command.code, 2);
      assert.match(command.stderr, /^error: unknown command 'chekc'\n\(Did you mean check\?\)\n/);
      const option = await call(['run', 'a.syncline', '--fromat', 'csv']);
      assert.equal(option.code, 2);
      assert.match(option.stderr, /^error: unknown option '--fromat'\n\(Did you mean --format\?\)\n/);
      assert.equal((await call(['run', 'a.syncline', '--format', 'xml'])).code, 2);
      assert.equal((await call(['check'])).code, 2);
    }));

  it('names the command or option that was meant', () =>
    inFolder({ 'rings.syncline': RINGS, 'more.syncline': RINGS }, async ({ call }) => {
      const files = await call(['run', 'rings.syncline', 'more.syncline']);
      assert.equal(
        files.stderr,
        'error: expected one file, found `rings.syncline` and `more.syncline`; only `check` and `test` take several\n',
      );
      const reporter = await call(['test', 'rings.syncline', '--format', 'junit']);
      assert.equal(reporter.code, 2);
      assert.match(reporter.stderr, /Write --reporter junit\.\n\(see `syncline help test`\)/);
    }));

  it('prints plans in the format of the runner', () =>
    inFolder({ 'rings.syncline': RINGS, 'pod.syncline': ERROR }, async ({ call }) => {
      const { code, stdout } = await call(['plan', 'rings.syncline']);
      assert.equal(code, 0);
      const { plan, places } = JSON.parse(stdout);
      const { experiment } = readRunRequest(JSON.stringify({ plan, experiment: 'rings' }));
      assert.deepEqual(experiment, plan.experiments[0]);
      assert.deepEqual(
        places.experiments[0].claims.map(({ startLine }: { startLine: number }) => startLine),
        [8, 9],
      );
      const refused = await call(['plan', 'pod.syncline']);
      assert.deepEqual([refused.code, refused.stdout], [1, '']);
    }));
});
