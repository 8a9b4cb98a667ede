/** Random update rules that copy, change and iterate over lists. Every variable contributes to the weights. */

import type { RandomStream } from '../../../runtime/api/random.ts';
import { N_WORKERS } from '../../runtime/bodies/methods/differential/evaluators.ts';
import { DIMENSION, N_STEPS } from '../../runtime/bodies/methods/differential/random-bodies.ts';
import { pick } from '../../seeded.ts';
import type { Case } from './random-messages.ts';

/** Every list has two items. */
const ITEMS = { row: 'number', matrix: 'row', vectors: 'vector' } as const;
type ListType = keyof typeof ITEMS;
type Type = ListType | 'number' | 'vector';

const LIST_TYPES = Object.keys(ITEMS) as ListType[];
const WRITTEN: Readonly<Record<Type, string>> = {
  number: 'real',
  vector: 'vector',
  row: 'list<real>',
  matrix: 'list<list<real>>',
  vectors: 'list<vector>',
};

export const LIST_DECLARATIONS = `
let constantRow = [0.25, -0.75]
let constantMatrix = [constantRow, constantRow]
${LIST_TYPES.map(
  (type) => `
fn same_${type}(a: ${WRITTEN[type]}) = a
fn first_${type}(a: ${WRITTEN[type]}) = a[0]
fn twice_${type}(a: ${WRITTEN[ITEMS[type]]}) = [a, a]`,
).join('')}
`;

interface Variable {
  readonly name: string;
  readonly type: Type;
  readonly isAssignable?: boolean;
}

const GIVEN: readonly Variable[] = [
  { name: 'step', type: 'number' },
  { name: 'x', type: 'vector' },
  { name: 'given', type: 'row' },
  { name: 'constantRow', type: 'row' },
  { name: 'constantMatrix', type: 'matrix' },
];

const isList = (type: Type): type is ListType => type in ITEMS;

/** Depends on the order of the items. */
const checksum = (text: string, type: Type): string =>
  isList(type) ? `(${checksum(`${text}[0]`, ITEMS[type])} - 0.3 * ${checksum(`${text}[1]`, ITEMS[type])})` : text;

const recorded = ({ name, type }: Variable): string => `out = 0.9 * out + ${checksum(name, type)}`;

export function randomLists(random: RandomStream, index: number): Case {
  let nNames = 0;
  const newName = (): string => `v${nNames++}`;
  const choose = (choices: readonly (() => string)[]): string => pick(random, choices)();
  const position = (): string => pick(random, ['0', '1', 'step mod 2']);
  const condition = (): string => pick(random, ['step < 2', 'step mod 2 == 1', 'sum(x) > 0']);
  const number = (): number => pick(random, [-2, -0.5, 0.125, 1, 1.5, 3]);

  function value(type: Type, scope: readonly Variable[], depth = pick<number>(random, [0, 1, 1, 2])): string {
    const inner = (wanted: Type): string => value(wanted, scope, Math.max(0, depth - 1));
    // The latest variables are the most likely to share a list.
    const names = scope.filter((one) => one.type === type).slice(-3);
    if (depth === 0) return names.length > 0 ? pick(random, names).name : '[x, gradient]';
    const choices = [() => `(if ${condition()} then ${inner(type)} else ${inner(type)})`];
    const outer = LIST_TYPES.find((one) => ITEMS[one] === type);
    if (outer)
      choices.push(
        () => `${inner(outer)}[${position()}]`,
        () => `first_${outer}(${inner(outer)})`,
      );
    if (!isList(type))
      return choose([...choices, () => `(${inner(type)} + ${number()})`, () => `(${number()} * ${inner(type)})`]);
    const [item, name] = [ITEMS[type], newName()];
    return choose([
      ...choices,
      () => `[${inner(item)}, ${inner(item)}]`,
      () => `([${inner(item)}] + [${inner(item)}])`,
      () => `[${value(item, [...scope, { name, type: item }], depth - 1)} for ${name} in ${inner(type)}]`,
      () => `reversed(${inner(type)})`,
      () => `same_${type}(${inner(type)})`,
      () => `twice_${type}(${inner(item)})`,
    ]);
  }

  function assignment(scope: readonly Variable[]): string {
    let { name: target, type } = pick(
      random,
      scope.filter(({ isAssignable }) => isAssignable),
    );
    while (isList(type) && pick(random, [true, true, true, false]))
      [target, type] = [`${target}[${position()}]`, ITEMS[type]];
    if (type === 'vector' && pick(random, [true, false, false])) return `for each layer { ${target} = ${target} + 1 }`;
    return `${target} = ${value(type, scope)}`;
  }

  const types = pick<readonly ListType[]>(random, [['row'], ['row', 'matrix'], ['row', 'matrix'], ['vectors']]);

  function block(outer: readonly Variable[], depth: number): string {
    const scope = [...outer];
    const declaration = (): string => {
      const list = pick(random, types);
      const [name, type] = [newName(), pick<Type>(random, [list, list, ITEMS[list]])];
      const isState = depth === 0 && pick(random, [true, false, false]);
      const line = `${isState ? `state ${name}: ${WRITTEN[type]}` : `let ${name}`} = ${value(type, scope)}`;
      scope.push({ name, type, isAssignable: true });
      return line;
    };
    const loop = (): string => {
      const list = pick(random, types);
      const item = { name: newName(), type: ITEMS[list] };
      return `for ${item.name} in ${value(list, scope)} {\n${block([...scope, item], depth + 1)}\n${recorded(item)}\n}`;
    };
    const assign = (): string => assignment(scope);
    const nested = depth < 2 ? [loop, () => `if ${condition()} {\n${block(scope, depth + 1)}\n}`] : [];
    const first = depth === 0 ? [declaration(), declaration()] : [];
    const lines = Array.from({ length: depth === 0 ? 5 : 2 }, () =>
      choose([declaration, assign, assign, assign, ...nested]),
    );
    return [...first, ...lines, ...scope.slice(outer.length).map(recorded)].join('\n');
  }

  const experiment = `
optimizer lists${index}(given: list<real> = [2, -1]) {
let out = 0 * x
${block(GIVEN, 0)}
${GIVEN.map(recorded).join('\n')}
x = out
}
experiment copies${index} { train slope with lists${index} across workers(${N_WORKERS}) for 1 steps }`;
  return { experiment, inputs: Array.from({ length: N_STEPS }, () => Array.from({ length: DIMENSION }, number)) };
}
