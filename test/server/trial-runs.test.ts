/** Trial runs in the process of the language server. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { Cancellation } from 'langium';
import type { Diagnostic } from 'vscode-languageserver';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createTrialThread } from '../../server/trial-thread.ts';
import { bundle } from '../bundles.ts';
import { inFolder } from '../cli/call-cli.ts';
import { anyExperimentOf } from '../language/experiment-of.ts';
import { until } from '../vscode/harness/until.ts';
import { startProcessEditor } from './memory-editor.ts';

const FAILING = `optimizer root {
  x -= 0.1 * sqrt(-abs(gradient))
}
experiment e { train quadratic([1]) with root for 20 steps }
`;

const { None } = Cancellation.CancellationToken;

describe('trial runs in the editor', () => {
  it('mark an open file, and follow its edits, the setting and the trust', async () => {
    const editor = await startProcessEditor([], {});
    const isTrial = ({ code }: Diagnostic): boolean => code === 'train/trial';
    const shows = (isShown: boolean) =>
      until(`the warning is ${isShown ? 'shown' : 'gone'}`, () => editor.diagnostics().some(isTrial) === isShown);
    const configure = (enabled: boolean) =>
      editor.notify('workspace/didChangeConfiguration', { settings: { syncline: { trialRuns: { enabled } } } });
    try {
      await editor.open(FAILING);
      await shows(true);
      assert.equal(editor.diagnostics().find(isTrial)?.range.start.line, 1);
      for (const use of [configure, (trusted: boolean) => editor.notify('syncline/plugins', { trusted })]) {
        await use(false);
        await shows(false);
        await use(true);
        await shows(true);
      }
      const minus = FAILING.indexOf('-abs');
      await editor.edit(minus, minus + 1, '');
      await shows(false);
      assert.deepEqual(editor.errors, []);
    } finally {
      editor.close();
    }
  });
});

describe('the thread for trial runs', () => {
  // The thread does not keep the process alive.
  let alive: ReturnType<typeof setInterval>;
  before(() => {
    alive = setInterval(() => {}, 1_000);
  });
  after(() => clearInterval(alive));

  const BREAKDOWNS = {
    crashes: 'throw new Error("crash")',
    'runs out of memory': 'for (const kept = []; ; ) kept.push(new Array(1e5).fill(0.5))',
    'hangs when it is cancelled': 'for (;;);',
  };
  for (const [what, statement] of Object.entries(BREAKDOWNS))
    it(`gives no failure if it ${what}, and is replaced for the next trial`, () =>
      inFolder({}, async (folder) => {
        const script = path.join(folder.path, 'thread.cjs');
        const onOrder = (answer: string): void =>
          writeFileSync(
            script,
            `const { parentPort } = require('node:worker_threads'); parentPort.on('message', () => { ${answer} });`,
          );
        const [plan, tryTraining] = [await anyExperimentOf(FAILING), createTrialThread(script, 0)];
        const source = new Cancellation.CancellationTokenSource();
        onOrder(statement);
        const broken = tryTraining(plan, builtinCatalog, source.token);
        if (what.includes('cancelled')) source.cancel();
        assert.deepEqual(await broken, []);
        onOrder('parentPort.postMessage([{ message: "found" }])');
        assert.deepEqual(await tryTraining(plan, builtinCatalog, None), [{ message: 'found' }]);
      }));

  it('finds what `syncline check` finds', async () => {
    const [failure] = await createTrialThread(bundle('server.cjs'))(
      await anyExperimentOf(FAILING),
      builtinCatalog,
      None,
    );
    assert.equal(failure.message, 'the weights are NaN from step 1');
  });
});
