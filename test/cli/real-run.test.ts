/** `syncline report` on the results of an exported `train.py`. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { realRecords, SIMULATED } from '../real-records.ts';
import { inFolder } from './call-cli.ts';

describe('the report of a real run', () => {
  it('compares the times per step with the exported point, and names what makes the runs differ', () =>
    inFolder({ 'a.syncline': SIMULATED }, async ({ call, path: folder }) => {
      const { stdout } = await call(['run', 'a.syncline', '--jobs', '1', '--format', 'jsonl']);
      writeFileSync(path.join(folder, 'simulated.jsonl'), stdout);
      const { id } = JSON.parse(stdout.split('\n')[2]);
      async function reportOf(records: string, ...args: string[]): Promise<ExperimentReport> {
        writeFileSync(path.join(folder, 'real.jsonl'), records);
        return JSON.parse((await call(['report', 'real.jsonl', '--format', 'json', ...args])).stdout);
      }
      const { answer, charts } = await reportOf(realRecords({ id }), '--simulated', 'simulated.jsonl');
      assert.deepEqual(
        [answer?.text, answer?.isWarning],
        [
          'The predicted time per step is 14 % too short (3 s against 3.5 s): computation 20 % too short ' +
            '(2 s against 2.5 s), communication 25 % too long (1 s against 800 ms).',
          undefined,
        ],
      );
      assert.ok(charts[0].kind === 'line');
      assert.deepEqual(
        charts[0].series.map(({ name, points }) => `${name} ${points.at(-1)?.x}`),
        ['simulated 12', 'real 14'],
      );
      const changed = await reportOf(
        realRecords({ steps: 8, changes: ['`--lr 1`'] }),
        '--simulated',
        'simulated.jsonl',
      );
      assert.match(changed.answer?.text ?? '', /3 s against.* 4 of 8 steps.* had `--lr 1`.* changed since the export/);
      assert.match((await reportOf(realRecords({}))).answer?.text ?? '', /^A real step took 3.5 s.* no simulated run/);
    }));
});
