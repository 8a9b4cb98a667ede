import assert from 'node:assert/strict';
import { editedNames } from '../../../../runtime/host/runs/edited-names.ts';
import { newRun, type PastRun } from '../../../../runtime/host/runs/past-run.ts';
import { inProject, study } from '../../../cli/in-project.ts';

const runOf = (text: string, more: Partial<PastRun> = {}): PastRun => ({
  ...newRun({ source: 'file:///a', file: 'a', experiment: 'e', text }, new Date(0)),
  ...more,
});

describe('the edited names of a run', () => {
  for (const [before, after, expected] of [
    ['let rate = 0.1\nlet n = 3', 'let rate = 0.2\nlet n = 3', ['rate 0.2', 'rate']],
    ['let delay = 1 ms', 'let delay = 2 ms // slower', ['delay 2 ms', 'delay']],
    ['let rates = [\n  0.1,\n  0.2\n]', 'let rates = [\n  0.1,\n  0.3\n]', ['rates']],
    ['vary (a, b) = [(1, 2)]', 'vary (a, b) = [(1, 3)]', ['a', 'b']],
    ['fn half(v: real) = v / 2', 'fn half(v: real) = v / 3', ['half']],
    ['topology t(n: count = 4, k: count = 2) {}', 'topology t(n: count = 8, k: count = 2) {}', ['n 8', 'n']],
    ['let a = 1', 'let b = 1', ['b 1', 'a']],
    ['let a = 1\nlet b = [1,2] // c = 1', 'let b = [1, 2] // c = 2\n\nlet a  =  1', []],
    ['expect loss <= 1 and n == 2', 'expect loss <= 2 and n == 3', []],
  ] as const) {
    it(`from ${JSON.stringify(before)} to ${JSON.stringify(after)}`, () =>
      assert.deepEqual(editedNames(runOf(before), runOf(after)), expected));
  }

  it('include constants of Python modules, and `--set`', () => {
    const withModel = (hidden: number) => runOf('', { modules: { 'model.py': `HIDDEN = ${hidden}  # units\n` } });
    assert.deepEqual(editedNames(withModel(32), withModel(64)), ['HIDDEN 64', 'HIDDEN']);
    assert.deepEqual(editedNames(runOf(''), runOf('', { set: [{ name: 'rate', value: '0.5' }] })), ['rate 0.5']);
  });

  it('let `syncline runs --filter` find the run in which a constant was edited, also in an import', () =>
    inProject(async ({ run, write, list }) => {
      const text = study().replace('sgd(lr)', 'sgd(3 * rate)');
      write('rate.syncline', 'let rate = 0.001\n');
      await run(text);
      write('rate.syncline', 'let rate = 0.002\n');
      const edited = await run(text);
      await run(text.replace('20 steps', '30 steps'));
      for (const filter of ['rate', 'RATE 0.002'])
        assert.deepEqual(
          (await list('--filter', filter)).map(({ id }) => id),
          [edited.id],
        );
    }));
});
