import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import type { Param } from '../../../../runtime/api/descriptor.ts';
import { readPlan } from '../../../../runtime/host/process/plan-schema.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { examplesOf } from '../../../../scripts/site/examples-of-page.ts';
import { pagesIn } from '../../../../scripts/site/markdown.ts';
import { inFolder } from '../../../cli/call-cli.ts';
import { analyzedExample, analyzedInManual } from '../../../examples/analyzed-example.ts';
import { analyze } from '../../../language/marks.ts';
import { sample } from '../../../size.ts';
import { BESIDE, BY_TYPE, CHARTS, COLLECTIVE, SWEEP, VALUES } from '../../report/chart-arguments.ts';

function assertUnchanged(plan: unknown): void {
  assert.ok(plan, 'there is a plan');
  const [sent, received] = [plan, readPlan(JSON.parse(JSON.stringify(plan))) ?? null];
  assert.deepEqual(JSON.parse(JSON.stringify(received)), JSON.parse(JSON.stringify(sent)));
}

/** Each way to write the argument: every word of a choice, and one value and lists where both are allowed. */
function formsOf(name: string, param: Param): readonly string[] {
  if (param.choices) return Object.keys(param.choices);
  if (param.kind === 'kind') return ['fromCsv("./measured.csv")'];
  if (param.kind === 'boolean') return ['true', 'false'];
  const given: Readonly<Record<string, string>> = { ...VALUES, x: 'count', y: 'rate', row: 'count', levels: '3' };
  const one = given[name] ?? BY_TYPE[param.kind] ?? 'loss';
  return param.list || param.takesSeveral ? [one, `[${one}]`, `[${one}, ${one}]`] : [one];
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

  for (const file of sample(
    readdirSync('examples').filter((name) => name.endsWith('.syncline')),
    8,
  ))
    it(`keeps everything of ${file}`, async () => assertUnchanged((await analyzedExample(file)).planned?.plan));

  for (const page of ['README.md', ...pagesIn('docs')]) {
    for (const [i, { text }] of sample([...examplesOf(readFileSync(page, 'utf8')).entries()], 5))
      it(`keeps everything of example ${i + 1} in ${page}`, async () =>
        assertUnchanged((await analyzedInManual(text)).planned?.plan));
  }

  for (const { name: kind, params } of builtinCatalog.kinds.filter(({ category }) => category === 'chart')) {
    it(`keeps every form of every argument of chart ${kind}`, () => {
      const lines = Object.entries(params).flatMap(([name, param]) => {
        const usual = name === 'draw' ? 'x: steps, y: loss' : CHARTS[kind];
        const required = usual.split(', ').filter((argument) => !argument.startsWith(`${name}:`));
        return formsOf(name, param).map(
          (form) => `chart ${kind}(${[...required, BESIDE[name], `${name}: ${form}`].filter(Boolean).join(', ')})`,
        );
      });
      const text = `experiment e {\n${[...(kind === 'network' ? COLLECTIVE : [...SWEEP, 'measure field(points: 4)']), ...lines].join('\n')}\n}`;
      return inFolder({ 'a.syncline': text, 'measured.csv': 'count,rate,loss\n1,2,0.5\n' }, async ({ call }) => {
        const { stdout, stderr } = await call(['plan', 'a.syncline']);
        const { plan } = JSON.parse(stdout || assert.fail(stderr));
        assert.equal(plan.experiments[0].charts.length, lines.length);
        assertUnchanged(plan);
      });
    });
  }
});
