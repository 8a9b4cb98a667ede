/** Generates the constants and functions of a program, some of them in an imported file. */
import type { RandomStream } from '../../runtime/api/random.ts';
import { pick } from '../seeded.ts';
import { condition, expression, listComprehension, pair } from './expressions.ts';
import { declare, freeName, randomType, type Scope } from './scope.ts';
import { block, braced, checksum } from './statements.ts';
import { bind, type Environment, floorMod, read, type Term, type Type, term } from './terms.ts';

export interface Declarations {
  readonly main: string;
  /** The text of `other.syncline`. */
  readonly imported: string;
  readonly scope: Scope;
  readonly constants: Environment;
}

export interface Features {
  readonly isMethod?: boolean;
  /** An exported program is one file, and has no functions with statements or recursion. */
  readonly isExported?: boolean;
}

const TYPE_NAMES = { number: 'real', time: 'time', list: 'list<real>', vector: 'vector' } as const;

export function randomDeclarations(random: RandomStream, { isMethod = false, isExported }: Features): Declarations {
  let scope: Scope = { random, variables: [], functions: [], isMethod: false };
  let constants: Environment = new Map();
  const lines: string[] = [];

  function addConstant(name: string, type: Type, given?: Term<unknown>): void {
    const { text, value } = given ?? expression(type, scope, 1 + random.integer(2));
    lines.push(`let ${name} = ${text}`);
    constants = bind(constants, name, value(constants));
    scope = declare(scope, name, type, 'constant');
  }

  function addPair(first: string, second: string): void {
    const { text, value } = pair(scope, 1);
    const [number, time] = value(constants);
    lines.push(`let (${first}, ${second}) = ${text}`);
    constants = bind(bind(constants, first, number), second, time);
    scope = declare(declare(scope, first, 'number', 'constant'), second, 'time', 'constant');
  }

  function addFunction(name: string): void {
    const type = pick<keyof typeof TYPE_NAMES>(random, ['time', 'list', isMethod ? 'vector' : 'number']);
    const first = freeName(scope);
    const withFirst = declare({ ...scope, isMethod: type === 'vector' }, first, 'number');
    const second = freeName(withFirst);
    const inside = declare(withFirst, second, type);
    const form = isExported ? 'expression' : pick(random, ['expression', 'statements', 'recursion']);
    const result = form === 'recursion' || random.integer(2) ? 'number' : randomType(inside);
    const body =
      form === 'recursion' && !inside.isMethod
        ? recursiveBody(name, first, second, inside)
        : (form === 'expression' ? expressionBody : statementBody)(result, inside);
    lines.push(
      `fn ${name}(${first}${pick(random, [': real', ' = 0.0'])}, ${second}: ${TYPE_NAMES[type]}) ${body.text}`,
    );
    const call = ([a, b]: readonly unknown[]) => body.value(bind(bind(constants, first, a), second, b));
    scope = { ...scope, functions: [...scope.functions, { name, params: ['number', type], result, call }] };
  }

  // Constants are inlined, so its variable meets the variables of each place that reads it.
  addConstant('c0', 'list', listComprehension(scope, 1));
  addFunction('f0');
  addConstant(pick(random, ['c1', 'k']), randomType(scope));
  if (random.uniform() < 0.3) addPair('c3', 'c4');
  addFunction('f1');
  addConstant('c2', randomType(scope));
  const imported = lines.splice(0, isExported ? 0 : random.integer(lines.length));
  // The order of declarations has no meaning.
  if (random.integer(2)) lines.reverse();
  if (imported.length > 0) lines.unshift('import "./other.syncline"');
  return { main: lines.join('\n'), imported: imported.join('\n'), scope: { ...scope, isMethod }, constants };
}

function expressionBody(type: Type, scope: Scope): Term<unknown> {
  const { text, value } = expression(type, scope, 2);
  return term(`= ${text}`, value);
}

function statementBody(type: Type, scope: Scope): Term<unknown> {
  const body = block(scope);
  const returnsEarly = condition(body.after, 0);
  const early = expression(type, body.after, 0);
  const last = type === 'number' ? checksum(body.after) : expression(type, body.after, 1);
  return term(braced(body.text, `if ${returnsEarly.text} { return ${early.text} }`, `return ${last.text}`), (env) => {
    const after = body.value(env);
    return (returnsEarly.value(after) ? early : last).value(after);
  });
}

/** Reads its parameters after the inner call has returned. */
function recursiveBody(name: string, counter: string, other: string, scope: Scope): Term<number> {
  const addend = expression('number', scope, 2);
  function value(env: Environment): number {
    const count = read<number>(counter).value(env);
    return floorMod(count, 3) === 0 ? 1 : floorMod(value(bind(env, counter, count - 1)) + addend.value(env), 19);
  }
  return term(
    `= if ${counter} mod 3 == 0 then 1 else (${name}(${counter} - 1, ${other}) + ${addend.text}) mod 19`,
    value,
  );
}
