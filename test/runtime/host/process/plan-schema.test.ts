import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { readPlan } from '../../../../runtime/host/process/plan-schema.ts';
import { analyzedExample } from '../../../examples/analyzed-example.ts';
import { analyze } from '../../../language/marks.ts';

function assertUnchanged(plan: unknown): void {
  const [sent, received] = [plan, readPlan(JSON.parse(JSON.stringify(plan))) ?? null];
  assert.deepEqual(JSON.parse(JSON.stringify(received)), JSON.parse(JSON.stringify(sent)));
}

describe('a plan that is sent to another process', () => {
  it('keeps a `while` loop', async () => {
    const { planned } = await analyze(`algorithm doubling {
      let d = 1
      while d < n {
        step { for r in 0 ..< n { reduce 0 from r to r xor d } }
        d = d * 2
      }
    }
    experiment e { allreduce 1 MiB on switched(4, bandwidth: 1 GB/s) using doubling }`);
    assertUnchanged(planned?.plan);
  });

  for (const file of readdirSync('examples').filter((name) => name.endsWith('.syncline')))
    it(`keeps everything of ${file}`, async () => assertUnchanged((await analyzedExample(file)).planned?.plan));
});
