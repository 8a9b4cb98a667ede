/** Generates random statements, together with their effects. */
import { pick } from '../seeded.ts';
import { condition, expression, ITERATED, loopHeader, pair, vectorPair } from './expressions.ts';
import { declare, freeName, randomType, type Scope, type Variable } from './scope.ts';
import {
  bind,
  cellOf,
  type Environment,
  floorMod,
  read,
  type Term,
  type Type,
  term,
  total,
  type Values,
} from './terms.ts';

/** Its value is the environment after it. */
export interface Statements extends Term<Environment> {
  readonly after: Scope;
}

type Form = (scope: Scope, depth: number) => Statements;

export const braced = (...lines: readonly string[]): string => `{\n${lines.join('\n').replace(/^/gm, '  ')}\n}`;

/** A statement that declares nothing. */
function effect(scope: Scope, text: string, run: (env: Environment) => void): Statements {
  return {
    text,
    after: scope,
    value(env) {
      run(env);
      return env;
    },
  };
}

function sequence(forms: readonly Form[], scope: Scope, depth: number): Statements {
  const parts: Statements[] = [];
  for (const form of forms) parts.push(form(parts.at(-1)?.after ?? scope, depth));
  return {
    text: parts.map(({ text }) => text).join('\n'),
    after: parts[parts.length - 1].after,
    value: (start) => parts.reduce((env, part) => part.value(env), start),
  };
}

function declaration(scope: Scope, type: Type): Statements {
  const name = freeName(scope, false);
  const initial = type === 'list' ? pick(scope.random, ITERATED)(scope, 1) : expression(type, scope, 1);
  return {
    text: `let ${name} = ${initial.text}`,
    after: declare(scope, name, type, 'mutable'),
    value: (env) => bind(env, name, initial.value(env)),
  };
}

function unpacking(scope: Scope): Statements {
  const hasVectors = scope.isMethod && scope.random.uniform() < 0.4;
  const tuple = (hasVectors ? vectorPair : pair)(scope, 1);
  const first = freeName(scope, false);
  const withFirst = declare(scope, first, hasVectors ? 'vector' : 'number', 'mutable');
  const second = freeName(withFirst, false);
  return {
    text: `let (${first}, ${second}) = ${tuple.text}`,
    after: declare(withFirst, second, hasVectors ? 'vector' : 'time', 'mutable'),
    value: (env) => bind(bind(env, first, tuple.value(env)[0]), second, tuple.value(env)[1]),
  };
}

const anyDeclaration: Form = (scope) =>
  scope.random.uniform() < 0.25 ? unpacking(scope) : declaration(scope, randomType(scope));

const mutableVariables = ({ variables }: Scope) => variables.filter(({ role }) => role === 'mutable');

function assignment(scope: Scope): Statements {
  const variables = mutableVariables(scope);
  if (variables.length === 0) return anyDeclaration(scope, 0);
  const variable = pick(scope.random, variables);
  const assigned = assignedValue(variable, scope);
  return effect(scope, assigned.text, (env) => {
    cellOf(env, variable.name).value = assigned.value(env);
  });
}

/** The text of an assignment, and the new value of the whole variable. */
function assignedValue({ name, type }: Variable, scope: Scope): Term<unknown> {
  const { random } = scope;
  const number = expression('number', scope, 2);
  const items = read<readonly number[]>(name);
  if (type === 'number' && random.uniform() < 0.3)
    return term(
      `${name} -= ${number.text} mod 5 - 2\n${name} *= 1 + 3\n${name} /= -2 * 2`,
      (env) => floorMod(number.value(env), 5) - 2 - read<number>(name).value(env),
    );
  if (type === 'number')
    return term(`${name} = (${number.text} + 2 * ${name}) mod 31`, (env) =>
      floorMod(number.value(env) + 2 * read<number>(name).value(env), 31),
    );
  if (type === 'list' && random.uniform() < 0.3)
    return term(`${name} ${pick(random, ['+=', `= ${name} +`])} [${number.text} mod 13]`, (env) => [
      ...items.value(env),
      floorMod(number.value(env), 13),
    ]);
  if ((type === 'list' || type === 'vector') && random.uniform() < 0.6) {
    const index = expression('number', scope, 1);
    const adds = random.uniform() < 0.4;
    return term(`${name}[${index.text} mod length(${name})] ${adds ? '+=' : '='} ${number.text} mod 17`, (env) => {
      const old = items.value(env);
      const position = floorMod(index.value(env), old.length);
      return old.with(position, (adds ? old[position] : 0) + floorMod(number.value(env), 17));
    });
  }
  const whole = expression(type, scope, 1);
  return term(`${name} = ${whole.text}`, whole.value);
}

function branch(scope: Scope, depth: number): Statements {
  const test = condition(scope, 1);
  const whenTrue = nestedBlock(scope, depth);
  const whenFalse = assignment(scope);
  const text = `if ${test.text} ${braced(whenTrue.text)} else ${braced(whenFalse.text)}`;
  return effect(scope, text, (env) => (test.value(env) ? whenTrue : whenFalse).value(env));
}

/** Its value is whether the loop continues. */
function loopBody(scope: Scope, depth: number): Term<boolean> {
  const body = nestedBlock(scope, depth);
  const exit = !scope.isMethod && scope.random.uniform() < 0.3 ? condition(body.after, 0) : undefined;
  return term(exit ? `${body.text}\nif ${exit.text} { break }` : body.text, (env) => {
    const after = body.value(env);
    return !exit?.value(after);
  });
}

function forLoop(scope: Scope, depth: number): Statements {
  const header = loopHeader(scope, 1);
  // A loop over a variable sees the items that it assigns, which immutable lists cannot express.
  const variables = header.inside.variables.map(
    (variable): Variable =>
      variable.role === 'mutable' && header.text.endsWith(` in ${variable.name}`)
        ? { ...variable, role: 'readonly' }
        : variable,
  );
  const body = loopBody({ ...header.inside, variables }, depth);
  const filter = scope.random.uniform() < 0.3 ? condition(header.inside, 0) : undefined;
  const text = `for ${header.text}${filter ? ` if ${filter.text}` : ''} ${braced(body.text)}`;
  return effect(scope, text, (env) =>
    header.value(env).every((inner) => filter?.value(inner) === false || body.value(inner)),
  );
}

function whileLoop(scope: Scope, depth: number): Statements {
  const name = freeName(scope, false);
  const start = expression('number', scope, 0);
  const after = declare(scope, name, 'number');
  const body = loopBody(after, depth);
  return {
    text: `let ${name} = ${start.text} mod 4\nwhile ${name} < 3 ${braced(body.text, `${name} = ${name} + 1`)}`,
    after,
    value(env) {
      let counter = floorMod(start.value(env), 4);
      while (counter < 3 && body.value(bind(env, name, counter))) counter++;
      return bind(env, name, counter);
    },
  };
}

const loop: Form = (scope, depth) =>
  pick(scope.random, scope.isMethod ? [forLoop] : [forLoop, forLoop, whileLoop])(scope, depth);

function nestedBlock(scope: Scope, depth: number): Statements {
  const first = pick<Form>(scope.random, [anyDeclaration, assignment, ...(depth > 0 ? [branch, loop] : [])]);
  return sequence([first, assignment], scope, depth - 1);
}

/** Variables, and a loop that updates them. */
export const block = (scope: Scope): Statements =>
  sequence([(outer) => declaration(outer, 'number'), anyDeclaration, loop], scope, 1);

/** A random number that also depends on every variable that the statements before it can assign. */
export function checksum(scope: Scope): Term<number> {
  const parts = [expression('number', scope, 2), ...mutableVariables(scope).map(checksumOf)];
  return term(`(${parts.map(({ text }) => text).join(' + ')})`, (env) => total(parts.map((part) => part.value(env))));
}

function checksumOf({ name, type }: Variable): Term<number> {
  if (type === 'number') return read(name);
  if (type === 'time') return term(`${name} / (1 s)`, read<number>(name).value);
  if (type === 'pairs') return term(`${name}[0][0]`, (env) => read<Values['pairs']>(name).value(env)[0][0]);
  const items = read<readonly number[]>(name);
  return term(`sum(${name}) + ${name}[0]`, (env) => total(items.value(env)) + items.value(env)[0]);
}
