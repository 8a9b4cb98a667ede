/**
 * Random statements that compute a vector `out` from a vector `p`, the step and the number of workers: in the language,
 * and in PyTorch for test/torch/differential/reference.py. Operators and functions come from the product's tables.
 */
import type { RandomStream } from '../../../../../runtime/api/random.ts';
import { FUNCTIONS } from '../../../../../runtime/base/expr/functions.ts';
import { OPERATORS } from '../../../../../runtime/base/expr/operators.ts';
import { FOLD_NAMES } from '../../../../../runtime/bodies/methods/words/folds.ts';
import { pick } from '../../../../seeded.ts';

export const DIMENSION = 4;
export const N_STEPS = 4;

export interface Code {
  readonly text: string;
  readonly torch: string;
}

export interface RandomBody extends Code {
  /** The value of `p` in each step. */
  readonly inputs: readonly (readonly number[])[];
}

type Form = 'scalar' | 'vector';

const NUMBERS = [0, 0, 1, -1, 2, 0.5, -0.5, -1.5, 2.5, 3];
const EXTREMES = [Infinity, -Infinity, 800, -800];
const operators = Object.entries(OPERATORS);
const COMPARISONS = operators.filter(([, { isComparison }]) => isComparison).map(([name]) => name);
const ARITHMETIC = operators.filter(([, { isComparison }]) => !isComparison).map(([name]) => name);
const ELEMENTWISE = FUNCTIONS.filter(({ ofList }) => !ofList);

/** Libraries round these differently, so their results never reach an operation that would amplify the last bit. */
const ROUNDED = ['/', '^', 'sqrt', 'exp', 'log', 'log2', 'sin', 'cos', 'tanh', 'norm'];
const AMPLIFYING = ['mod', 'div', 'floor', 'ceil', 'round', 'sign', 'sin', 'cos', 'argmax', 'argmin'];

const same = (text: string): Code => ({ text, torch: text });
const literal = (value: number): Code => ({ text: `(${value})`, torch: `number(${value})` });
const applied = (name: string, text: string, args: readonly Code[]): Code => ({
  text,
  torch: `OPS["${name}"](${args.map(({ torch }) => torch).join(', ')})`,
});
const infix = (name: string, a: Code, b: Code): Code => applied(name, `(${a.text} ${name} ${b.text})`, [a, b]);

/** The sign of a zero is not specified, and would decide the sign of an infinite quotient. */
const withPositiveZero = (a: Code): Code => infix('+', a, literal(0));

export function randomBody(random: RandomStream): RandomBody {
  const names: Record<Form, string[]> = { scalar: ['step', 'step', 'workers', 'p[0]', 'p[1]'], vector: ['p'] };

  function operand(form: Form, depth: number, isExact: boolean): Code {
    return random.integer(3) === 0
      ? literal(pick(random, NUMBERS))
      : value(pick(random, ['scalar', form]), depth, isExact);
  }

  function condition(form: Form, depth: number): Code {
    const compare = (): Code => infix(pick(random, COMPARISONS), value(form, depth, true), operand(form, depth, true));
    const first = compare();
    if (random.integer(3) > 0) return first;
    return random.integer(3) > 0
      ? infix(pick(random, ['and', 'or']), first, compare())
      : applied('not', `(not ${first.text})`, [first]);
  }

  function value(form: Form, depth: number, isExact: boolean): Code {
    if (depth <= 0) return same(pick(random, names[form]));
    const isAllowed = (name: string): boolean => !isExact || !ROUNDED.includes(name);
    const argumentsOf = (name: string, count: number, first = form): Code[] => {
      const needsExact = isExact || AMPLIFYING.includes(name);
      const args = Array.from({ length: count - 1 }, () => operand(form, depth - 1 - random.integer(2), needsExact));
      return args.toSpliced(random.integer(count), 0, value(first, depth - 1, needsExact));
    };
    const choice = random.integer(form === 'scalar' ? 13 : 11);
    if (choice < 5) {
      const name = pick(random, ARITHMETIC.filter(isAllowed));
      const [a, b] = argumentsOf(name, 2);
      return infix(name, name === '^' ? withPositiveZero(a) : a, ['/', 'div'].includes(name) ? withPositiveZero(b) : b);
    }
    if (choice < 9) {
      const { name, params } = pick(
        random,
        ELEMENTWISE.filter((one) => isAllowed(one.name)),
      );
      const args = argumentsOf(name, params.length);
      return applied(name, `${name}(${args.map(({ text }) => text).join(', ')})`, args);
    }
    if (choice === 9) {
      const test = condition(pick(random, ['scalar', form]), depth - 2);
      const [a, b] = [0, 1].map(() => value(form, depth - 1, isExact));
      return applied('if', `(if ${test.text} then ${a.text} else ${b.text})`, [test, a, b]);
    }
    if (choice === 10) {
      const [a] = argumentsOf('negated', 1);
      return random.integer(2) ? applied('negated', `(-${a.text})`, [a]) : infix('*', condition(form, depth - 2), a);
    }
    const name = pick(random, FOLD_NAMES.filter(isAllowed));
    const [a] = argumentsOf(name, 1, 'vector');
    return applied(`fold ${name}`, `${name}(${a.text})`, [a]);
  }

  function declaration(name: string, form: Form, isExact: boolean): Code {
    const { text, torch } = value(form, 1 + random.integer(isExact ? 2 : 3), isExact);
    if (isExact) names[form].push(name);
    return { text: `let ${name} = ${text}`, torch: `${name} = ${torch}` };
  }

  function update(name: string, isExact: boolean): Code {
    const choice = random.integer(4);
    const { text, torch } = value(choice === 0 ? 'scalar' : 'vector', isExact ? 1 : 2, isExact);
    if (choice === 0) {
      return {
        text: `${name}[step] = ${text}`,
        torch: `${name} = torch.where(torch.arange(${DIMENSION}) == step, ${torch}, ${name})`,
      };
    }
    if (choice === 1) {
      return {
        text: `for i in 0 ..< step mod 3 { ${name} = ${name} + i * ${text} }`,
        torch: `for i in range(int(step) % 3): ${name} = ${name} + i * ${torch}`,
      };
    }
    const test = choice === 2 ? infix(pick(random, COMPARISONS), same('step'), literal(1)) : condition('scalar', 1);
    return { text: `if ${test.text} { ${name} = ${text} }`, torch: `if ${test.torch}: ${name} = ${torch}` };
  }

  const lines = [
    declaration('c', 'scalar', true),
    declaration('u', 'vector', true),
    update('u', true),
    declaration('out', 'vector', false),
    update('out', false),
  ];
  const input = (): number => pick(random, random.integer(8) === 0 ? EXTREMES : NUMBERS);
  return {
    text: lines.map(({ text }) => text).join('\n'),
    torch: lines.map(({ torch }) => torch).join('\n'),
    inputs: Array.from({ length: N_STEPS }, () => Array.from({ length: DIMENSION }, input)),
  };
}
