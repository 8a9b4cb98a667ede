/** The clock against an independent simulator, for random bodies that combine all calls and options. */

import fc from 'fast-check';
import { cases } from '../../../size.ts';
import type { Average, Line, Name, Scenario } from './reference-clock.ts';
import { assertAgrees, computeTimesOn, restarts, rollbacks, slowdownsOn } from './scenarios.ts';

const name = fc.constantFrom<Name>('x', 'a', 'b');
const sometimes = <T>(...values: T[]) => fc.oneof(fc.constant(undefined), fc.constantFrom(...values));
const call = <const C extends string>(...calls: C[]) => fc.constantFrom(...calls);

function linesOn(network: Scenario['network']): fc.Arbitrary<Line[]> {
  const common = { to: name, from: name, period: fc.constantFrom(1, 1, 1, 2) };
  // The reference has neither the routes among some workers of a ring, nor a joint simulation of groups.
  const ofSome = (...values: number[]) => (network !== 'ring' ? sometimes(...values) : fc.constant(undefined));
  const average = fc.record({
    ...common,
    call: call('average'),
    among: network === 'tree' ? ofSome(3) : ofSome(2, 3),
    group: ofSome(2, 4),
    silent: ofSome(2, 3, 5),
    deadline: ofSome(7, 33),
    delay: sometimes(1, 2),
    only: sometimes(true),
    compressed: sometimes(true),
    reply: sometimes(true),
  });
  const gradient = fc.record({ ...common, call: call('gradientAt'), first: fc.constantFrom(0, 0, 1, 3) });
  const line = fc.oneof(
    average,
    average,
    gradient,
    gradient,
    fc.record({ ...common, call: call('add'), other: name }),
    fc.record({ ...common, call: call('mix', 'push', 'gather') }),
    fc.record({ ...common, call: call('receive'), shift: fc.constantFrom(1, 2, 4) }),
  );
  return fc.array(line, { minLength: 1, maxLength: 6, size: 'max' });
}

const scenarios = fc.constantFrom('switch', 'switch', 'tree', 'tree', 'ring').chain((network) =>
  fc.record({
    network: fc.constant(network),
    algorithm: network === 'ring' ? call('ring') : call('ring', 'parameterServer'),
    dataflow: fc.boolean(),
    slowdowns: slowdownsOn(network),
    failures: fc.oneof(fc.constant(undefined), restarts),
    computeTimes: computeTimesOn(network),
    size: fc.constant(120),
    steps: fc.constant(5),
    lines: linesOn(network).map((lines): Line[] => [
      ...lines,
      { call: 'gradientAt', to: 'a', from: 'a', first: 0, period: 4 },
    ]),
  }),
);

function averageText(
  from: string,
  { among, group, silent, delay, deadline, only, compressed, reply }: Average,
): string {
  const args = [
    compressed ? `half(${from})` : from,
    among && `among: ${among}`,
    group && `group: (worker + step) mod ${group}`,
    silent && `weight: (worker + step) mod ${silent}`,
    delay && `delay: ${delay}`,
    deadline && `deadline: ${deadline} ms`,
    only && 'only: vector([1, 0, 0, 1])',
  ];
  const mean = `average(${args.filter(Boolean).join(', ')})`;
  return reply ? `half(${mean}) + 0` : mean;
}

function textOf(line: Line): string {
  const { to, from } = line;
  if (line.call === 'average') return `${to} = ${averageText(from, line)}`;
  if (line.call === 'add') return `${to} = (${from} + ${line.other}) / 2`;
  if (line.call === 'gradientAt') return `if worker >= ${line.first} { ${to} = gradientAt(${from}) }`;
  if (line.call === 'receive') return `${to} = receive(${from}, from: (worker + ${line.shift}) mod workers)`;
  return line.call === 'gather' ? `${to} = mean(gather(${from}), over: workers)` : `${to} = ${line.call}(${from})`;
}

function assertBodyAgrees(scenario: Scenario): Promise<void> {
  const body = scenario.lines.map((line) =>
    line.period > 1 ? `if step mod ${line.period} == 0 { ${textOf(line)} }` : textOf(line),
  );
  const schedule = scenario.dataflow ? 'schedule dataflow' : '';
  return assertAgrees(scenario, `optimizer mine {\n${schedule}\nstate a = x\nstate b = x\n${body.join('\n')}\n}`);
}

/** With blocking calls only, and a barrier at the end of each step. */
function blocking(scenario: Scenario): Scenario {
  const lines = scenario.lines.map((line) => ({ ...line, silent: undefined, delay: undefined, deadline: undefined }));
  return { ...scenario, dataflow: false, lines: [...lines, { call: 'average', to: 'x', from: 'x', period: 1 }] };
}

describe('the clock of random bodies', function () {
  this.timeout(600_000);
  const numRuns = Number(process.env.SYNCLINE_BODIES ?? cases(100));

  it('agrees with an independent simulator in `wallClock` and `bytesSent`', async () => {
    await fc.assert(fc.asyncProperty(scenarios, assertBodyAgrees), { numRuns });
  });

  it('agrees with a simulator that really repeats the steps after a rollback', async () => {
    const agrees = fc.asyncProperty(scenarios, rollbacks, (scenario, failures) =>
      assertBodyAgrees({ ...blocking(scenario), failures }),
    );
    await fc.assert(agrees, { numRuns: Math.ceil(numRuns / 4) });
  });
});
