/** After any sequence of edits, failures, kills and moves, results equal a fresh run. `SYNCLINE_ROUNDS=20` tries more. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import path from 'node:path';
import { seeded } from '../authoring/corpus.ts';
import { bundle } from '../bundles.ts';
import { trustedFolder } from './run-model.ts';

const N_ROUNDS = Number(process.env.SYNCLINE_ROUNDS ?? 1);
const MODEL = `import os, signal, sys, time, torch
sys.path.append(os.path.abspath("../src"))
from shift import SHIFT
def model(point=0):
    layer = torch.nn.Linear(1, 1, bias=False)
    torch.nn.init.zeros_(layer.weight)
    layer.point = point
    return layer
def data():
    ones = torch.ones(500, 1)
    test = torch.zeros(500, 1)
    test[123] = 500 * float(os.environ["TEST"])
    return {"train": (ones, ones), "test": (ones, test)}
def loss(model, batch):
    slope = 1
    if torch.is_grad_enabled():
        if model.point == 2 and os.environ["END"] == "fail": raise ValueError("failed")
        if model.point == 2 and os.environ["END"] == "kill":
            time.sleep(1)
            os.kill(os.getppid(), signal.SIGKILL)
            time.sleep(60)
        print(f"training {model.point};")
        slope = float(open("slope.txt").read())
    return (slope * model(batch[0]) + batch[1] + SHIFT).mean()
`;
const textWith = (lr: number): string => `experiment e {
  train fromTorch("./model.py", point: p, batch: 0, save: "./w") with sgd(${lr}) for 1 steps
  vary p = [1, 2]
}
experiment unsaved { train fromTorch("./model.py", save: "./model.py/w") with sgd(1) for 1 steps }`;
const NAMED = { shift: 'shift.py', slope: 'slope.txt', test: 'the test data', lr: 'reused nothing' };

describe('stored work of a PyTorch model', () => {
  const { folder, env, write } = trustedFolder({});
  const values = { shift: 1, slope: 1, test: 1, lr: 1 };
  let project = 'project';
  const inProject = (name: string): string => path.join(folder, project, 'runs', name);

  async function run(end: string, experiment = 'e'): Promise<string> {
    for (const name of ['runs', 'src']) mkdirSync(path.join(folder, project, name), { recursive: true });
    write(`${project}/src/shift.py`, `SHIFT = ${values.shift}`);
    write(`${project}/runs/slope.txt`, String(values.slope));
    write(`${project}/runs/model.py`, MODEL);
    write(`${project}/runs/a.syncline`, textWith(values.lr));
    const options = { cwd: inProject(''), env: { ...env, END: end, TEST: String(values.test) } };
    const child = spawn(
      process.execPath,
      [bundle('cli.cjs'), 'run', 'a.syncline', experiment, '--out', 'out'],
      options,
    );
    const output = Promise.all([child.stdout.toArray(), child.stderr.toArray()]);
    await once(child, 'close');
    return (await output).flat().join('');
  }
  const results = (): string =>
    existsSync(inProject('out/e.jsonl')) ? readFileSync(inProject('out/e.jsonl'), 'utf8') : '';

  it('is reused exactly if no input has changed, and is never lost', async function () {
    this.timeout(N_ROUNDS * 600_000);
    const random = seeded(1);
    for (let round = 0; round < N_ROUNDS; round++) {
      const whole = results();
      await run('fail');
      const left: (keyof typeof values | 'move')[] = ['shift', 'slope', 'test', 'lr', 'move'];
      while (left.length > 0) {
        const [change] = left.splice(left.indexOf(random.pick(left)), 1);
        if (change === 'move') {
          renameSync(path.join(folder, project), path.join(folder, `${project}x`));
          project += 'x';
        } else values[change]++;
        const end = left.length > 0 ? random.pick(['fail', 'kill']) : 'finish';
        const output = await run(end);
        assert.equal(output.includes('training 1;'), change !== 'move', `${change}: ${output}`);
        if (change !== 'move' && (change !== 'lr' || end !== 'kill')) assert.ok(output.includes(NAMED[change]), output);
        if (whole && end !== 'finish') assert.equal(results(), whole);
      }
      const losses = [...results().matchAll(/"testLoss":(-?[\d.e-]+)/g)].map(
        ([, loss]) => Math.round(Number(loss)) + 0,
      );
      assert.deepEqual(losses, Array(2).fill(values.test + values.shift - values.lr * values.slope));
    }
    const { texts, versions } = JSON.parse(readFileSync(inProject('out/e.sources'), 'utf8'));
    assert.equal(texts['../src/shift.py'], `SHIFT = ${values.shift}`);
    assert.match(versions.torch, /^\d/);
    const whole = results();
    const weights = readdirSync(inProject('w'));
    values.slope++;
    await run('fail');
    assert.equal(results(), whole);
    assert.equal(readdirSync(inProject('w')).length, weights.length + 1);
  });

  it('has its destination checked before the first step', async () => {
    const output = await run('finish', 'unsaved');
    assert.match(output, /weights cannot be saved/);
    assert.doesNotMatch(output, /training 0;/);
  });
});
