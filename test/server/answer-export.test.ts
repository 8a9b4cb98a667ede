import assert from 'node:assert/strict';
import { EXPORT_REQUEST, type ExportAnswer } from '../../runtime/api/export-request.ts';
import { pythonTemplates } from '../driver/pytorch/export-all.ts';
import { startMemoryEditor } from './memory-editor.ts';

const TEXT = `fn unit(v: vector) = v / norm(v)
optimizer mine(lr: positive) {
  x = x - lr * unit(gradient) // one step
}
experiment sweep {
  train quadratic([1, 2]) with mine(lr) across workers(2) for 5 steps
  vary lr = [0.1, 0.2]
}
experiment refused { train quadratic([1, 2]) with continuizedNesterov for 5 steps }
experiment broken { train quadratic([1, 2]) with unknown for 5 steps }`;

describe('the request `syncline/export`', () => {
  it('offers the points of a sweep, exports the edited text, and explains refusals', async () => {
    const editor = await startMemoryEditor();
    await editor.open(TEXT);
    await editor.edit(0, 0, '// A new first line.\n\n');
    const templates = await pythonTemplates();
    const ask = (experiment: string, point?: number) =>
      editor.request<ExportAnswer>(EXPORT_REQUEST, {
        uri: editor.uri(),
        experiment,
        point,
        method: 'm.py',
        templates,
      });
    assert.deepEqual(await ask('sweep'), { points: ['lr = 0.1', 'lr = 0.2'] });
    const answer = await ask('sweep', 1);
    assert.ok('python' in answer);
    assert.match(answer.python, /x -= lr \* unit\(gradient\) {2}# one step\n[\s\S]*Rule\(mine, lr=0.2\)/);
    assert.match(answer.script, /--nproc-per-node 2 [\s\S]*^METHOD = "m.py"/m);
    assert.match(JSON.stringify(await ask('refused')), /"problem":"cannot export `smoothness: 0`/);
    assert.deepEqual(await ask('broken'), { problem: '`broken` has errors; fix them first' });
    editor.close();
  });
});
