import assert from 'node:assert/strict';
import { createCallTable, takeSlot } from '../../../../runtime/host/plugins/call-table.ts';
import { startCallWatchdog } from '../../../../runtime/host/plugins/call-watchdog.ts';
import { parseConfig, timeoutOf, withTimeout } from '../../../../runtime/host/plugins/config.ts';
import { startPluginProcess } from '../../../../runtime/host/plugins/supervised-process.ts';
import { MAX_STOPS } from '../../../../runtime/host/plugins/time-limits.ts';
import { createWaitBudget } from '../../../../runtime/host/plugins/wait-budget.ts';
import { bundle } from '../../../bundles.ts';
import { createGatedProject, type GatedProject, isRunning } from './gated-plugin.ts';

const WEEK = 7 * 86_400;

function createClock() {
  const polls = new Set<() => void>();
  let now = 0;
  const suspend = (seconds: number): void => {
    now += 1000 * seconds;
    for (const poll of polls) poll();
  };
  return {
    now: () => now,
    every(_ms: number, poll: () => void) {
      polls.add(poll);
      return () => void polls.delete(poll);
    },
    suspend,
    run(seconds: number): void {
      for (let i = 0; i < 20 * seconds; i++) suspend(0.05);
    },
  };
}

describe('the time limit of plugins', () => {
  let project: GatedProject;
  beforeEach(() => {
    project = createGatedProject();
  });
  afterEach(() => project.remove());

  for (const [held, what] of [
    ['load', 'loading it'],
    ['twice1', 'it'],
  ])
    it(`stops a process in \`${held}\`, and does not count a suspension`, async () => {
      const clock = createClock();
      project.hold(held);
      const child = startPluginProcess(
        { processPath: bundle('plugin-process.cjs'), execArgv: [], clock },
        project.ref,
        90,
      );
      try {
        const reply = child.call({ category: 'function', kind: 'twice', fn: 'apply', args: [1] });
        await project.called(held);
        clock.suspend(WEEK);
        clock.run(89);
        assert.ok(!child.hasEnded());
        clock.run(2);
        assert.ok(child.hasEnded());
        assert.match(JSON.stringify(await reply), new RegExp(`"${what} took longer than 90 s; .*pluginTimeoutSeconds`));
      } finally {
        await child.close();
      }
      assert.ok(!isRunning(project.callers(held)[0]));
    });

  it('stops the threads of a run, and gives up only on a method that is stopped again and again', () => {
    const clock = createClock();
    const table = createCallTable(2);
    let threadId = 1;
    const terminate = async () => threadId++;
    const watchdog = startCallWatchdog(
      table,
      () => [{ threadId, terminate }],
      () => 3,
      clock,
    );
    const newWatch = () => takeSlot(table, threadId, (method) => watchdog.cutOff.get(method));
    for (let thread = 1; thread <= MAX_STOPS; thread++) {
      const watch = newWatch();
      watch.enter('p', '`shape`');
      clock.run(2);
      watch.exit();
      watch.enter('p', '`build`');
      clock.run(2);
      clock.suspend(WEEK);
      assert.equal(threadId, thread);
      clock.run(2);
      assert.match(
        watchdog.lastPluginCall() ?? '',
        /^plugin `p`: `build` took longer than 3 s; .*pluginTimeoutSeconds/,
      );
    }
    const watch = newWatch();
    assert.throws(() => watch.enter('p', '`build`'), /no longer called/);
    assert.doesNotThrow(() => watch.enter('p', '`shape`'));
  });

  it('comes from the configuration of the file, otherwise from the folder that names the plugin', () => {
    const configWith = (value: string) => parseConfig('c.json', `{ "pluginTimeoutSeconds": ${value} }`);
    const sent = (value: string) => timeoutOf(JSON.parse(JSON.stringify(withTimeout(project.ref, configWith(value)))));
    assert.equal(timeoutOf(project.ref), 60);
    project.write('syncline.config.json', configWith('600').text);
    assert.deepEqual([timeoutOf(project.ref), sent('0.5'), sent('1e999')], [600, 0.5, Number.MAX_VALUE]);
    for (const value of ['0', '-1', '"60"', 'null'])
      assert.match(configWith(value).problems[0].message, /positive number/);
  });

  it('is separate from the short waits of an editor, which add up until it reads messages again', async () => {
    const clock = createClock();
    const budget = createWaitBudget(clock);
    const wait = (): number =>
      budget((ms) => {
        clock.suspend(ms / 1000);
        return ms;
      });
    assert.deepEqual(Array.from({ length: 6 }, wait), [50, 50, 50, 50, 0, 0]);
    await new Promise(setImmediate);
    assert.equal(wait(), 50);
  });
});
