/** The test of an optimizer: one short training for each law. */
import { argumentsOf, COMPARISON_RATE, callOf, isWeightDecay, rateParamOf } from './arguments.ts';
import { addBowl, addComparison, addLaws, addUnequalProblem, claim, type Draft, type TestTemplate } from './draft.ts';
import type { TestedMethod } from './tested-method.ts';

/** A training, by its differences from `USUAL`. */
interface Case extends Partial<typeof USUAL> {
  readonly label: string;
  readonly claims: readonly (readonly [comment: string, condition: string] | false)[];
}

/** The rate is stable with momentum and delays. Short runs keep sign methods from amplifying rounding errors. */
const USUAL = { offset: 1, spread: 0, size: 4, rate: 0.02, length: 24 };

export const OPTIMIZER_TEST: TestTemplate = {
  properties: [{ name: 'exact', predicate: 'reaches the exact minimum with unequal workers' }],
  setup: 'a 3 × 4 quadratic on 4 and 8 workers',
  laws(draft, properties) {
    const { method, name } = draft;
    const cases = casesOf(draft, properties.includes('exact'));
    const columns = (Object.keys(USUAL) as (keyof typeof USUAL)[]).filter((key) => cases.some((one) => key in one));
    const textOf = (key: keyof typeof USUAL): string => (columns.includes(key) ? name(key) : String(USUAL[key]));
    const rows = cases.map((one) => `("${one.label}", ${columns.map((key) => one[key] ?? USUAL[key]).join(', ')})`);
    const decay = method.params.find(isWeightDecay);
    const call = callOf(method.name, {
      ...argumentsOf(method, textOf('rate')),
      ...(decay && { [decay.name]: decay.kind === 'positive' ? '1e-30' : '0' }),
    });
    const problem = `${addBowl(draft)}(${textOf('offset')}, ${textOf('spread')})`;
    addLaws(draft, [
      decay !== undefined && '// Weight decay is off, because it moves the minimum.',
      `train ${problem} with ${call} ${across(method, textOf('size'))} for ${textOf('length')} steps`,
      `vary (${['case', ...columns].map(name).join(', ')}) = [\n${rows.join(',\n')}\n]`,
      ...cases.flatMap(({ label, claims }) =>
        claims.map((one) => one && claim(one[0], `${one[1]} where ${name('case')} == "${label}"`)),
      ),
    ]);
  },
  comparison(draft, reference) {
    const { method } = draft;
    addComparison(draft, {
      written: callOf(method.name, argumentsOf(method, COMPARISON_RATE)),
      reference,
      train: (axis) => `train ${addUnequalProblem(draft)} with ${axis} ${across(method, '4')} for 12 steps`,
    });
  },
};

function casesOf({ method, name }: Draft, isExact: boolean): readonly Case[] {
  const distance = name('distance');
  const cases: Case[] = [
    { label: 'descent', length: 200, claims: [['It moves towards the minimum.', `${distance} < 0.8`]] },
    { label: 'at minimum', offset: 0, claims: [['It stays at the minimum.', `${distance} < 1e-6`]] },
  ];
  if (rateParamOf(method)) {
    const condition = `${distance} == 1 within 0.1%`;
    cases.push({ label: 'no rate', rate: 1e-12, claims: [['It does not move without a learning rate.', condition]] });
  }
  // Random numbers, also inside a compressor, and the order of arrivals depend on the number of workers.
  if (!method.isRandom && !method.compresses && !method.isAsynchronous) {
    const condition = `abs(${distance} - ${distance}[${name('case')}: "4 workers"]) < 1e-6`;
    cases.push(
      { label: '4 workers', claims: [] },
      { label: '8 workers', size: 8, claims: [['The number of equal workers does not matter.', condition]] },
    );
  }
  if (method.hasLocalWeights || isExact) {
    const converging = rateParamOf(method) ? { rate: 0.05, length: 600 } : { length: 2000 };
    cases.push({
      label: 'unequal',
      spread: 1,
      ...(isExact ? converging : { length: 200 }),
      claims: [
        method.hasLocalWeights && ['Unequal workers stay close to each other.', 'consensusError < 1'],
        isExact && [
          'Unequal workers reach the exact minimum of their mean loss. A slow method needs more steps.',
          'gradientNorm < 1e-4',
        ],
      ],
    });
  }
  return cases;
}

function across(method: TestedMethod, size: string): string {
  const timing = method.isAsynchronous ? ', computeTime: 1 s' : '';
  const barrier = method.needsAsynchronousBarrier ? ', barrier: asynchronous' : '';
  const workers = `across workers(${size}${timing}${barrier})`;
  if (!method.needsNetwork) return workers;
  return `${workers} on ring(${size}, bandwidth: 1 GB/s)${method.hasCollective ? ' using ring' : ''}`;
}
