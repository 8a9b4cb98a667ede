/** Workers with identical batches equal one worker and a plain PyTorch loop, whatever state the model has. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { trustedFolder } from './run-model.ts';

const MODEL = readFileSync('test/torch/stateful_models.py', 'utf8');
const KINDS = ['teacher', 'dataTeacher', 'lateBuffer', 'newBuffer', 'counter', 'queue', 'frozenNorm', 'script'];
const TEXT = `experiment all {
  train fromTorch("./net.py", batch: 0, kind: kind, vectors: place) with sgd(0.5) across workers(n) for 8 steps
  vary kind = ${JSON.stringify(KINDS)}
  vary (n, place) = [(1, host), (3, host), (3, device)]
}`;
const WARNED = ['frozenNorm', 'clamped', 'global', 'penalty'];
const WARNINGS = `${WARNED.map((kind) => `experiment ${kind} { train fromTorch("./${kind}.py") with sgd(0.1) for 1 steps }`).join('\n')}
experiment widths {
  train fromTorch("./net.py", width: w) with sgd(0.5) for 1 steps
  search w = 4 .. 16
  minimize loss within 2 runs
}`;

describe('the state of a model', () => {
  const { folder, env, run } = trustedFolder({
    'net.py': `keep_modes = True\n${MODEL}`,
    ...Object.fromEntries(WARNED.map((kind) => [`${kind}.py`, MODEL.replace('= "plain"', `= "${kind}"`)])),
    'all.syncline': TEXT,
    'warnings.syncline': WARNINGS,
  });

  it('belongs to each worker, and to its checkpoint', async () => {
    const options = { env: { ...env, PYTHONPATH: 'runtime/host/torch' }, encoding: 'utf8' } as const;
    const expected: number[] = JSON.parse(
      execFileSync(env.SYNCLINE_PYTHON ?? '', [`${folder}/net.py`, ...KINDS], options),
    );
    const { summaries, stderr } = await run('all.syncline');
    assert.doesNotMatch(stderr, /warning/);
    const losses = summaries('all').map(({ metrics }) => Number(metrics.loss).toFixed(10));
    assert.deepEqual(losses.sort(), expected.flatMap((loss) => Array(3).fill(loss.toFixed(10))).sort(), stderr);
  });

  it('has a message where a run would differ from a plain loop', async () => {
    const { stderr, failures } = await run('warnings.syncline');
    assert.match(stderr, /`norm` is in `eval` mode/);
    assert.match(stderr, /the forward pass changes `last.weight`/);
    assert.match(stderr, /changes `calls`, which all workers share/);
    assert.match(stderr, /`4 \.\. 16 by 1`/);
    assert.match(JSON.stringify(failures('penalty')), /torch.enable_grad/);
  });
});
