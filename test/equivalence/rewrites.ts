/** Rewrites that keep the meaning of an experiment. Each changes several places at once. */
import { type AstNode, AstUtils } from 'langium';
import * as ast from '../../language/generated/ast.ts';
import type { RandomStream } from '../../runtime/api/random.ts';
import { pick } from '../seeded.ts';
import { type Edit, replaced, withoutNested } from './edits.ts';
import { EXCEPTIONS } from './exceptions.ts';
import type { Allowance } from './observe.ts';
import { isInside, type Places, rangeOf, textOf } from './places.ts';
import { shuffled } from './subjects.ts';

export interface Rewritten extends Allowance {
  /** Empty if the rewrite does not apply. */
  readonly edits: readonly Edit[];
  /** Present if the first program is not the subject itself. */
  readonly baseline?: readonly Edit[];
}

type Rewrite = (places: Places, random: RandomStream) => Rewritten;

/** Gets a name that is free in the file. Returns `undefined` if the node cannot be rewritten. */
type Change = (node: AstNode, name: string) => Omit<Edit, 'start' | 'end'> | undefined;

const MAX_PLACES = 6;
const METRIC_NAMES = ['loss', 'steps', 'time', 'wallClock', 'diverged', 'distance', 'efficiency', 'days'];
const BUILT_IN_NAMES = [...METRIC_NAMES, 'lr', 'size', 'ranks', 'mean', 'cost', 'ring', 'constructor'];

/** Bodies of a `fn` that return an expression. */
const BODIES: readonly ((value: string) => string)[] = [
  (value) => `= ${value}`,
  (value) => `= ${value}`,
  (value) => `{ return ${value} }`,
  (value) =>
    `{\n  let q = 0\n  while true {\n    if q == 2 { break }\n    q = q + 1\n  }\n  return [${value}][q - 2]\n}`,
  (value) => `{\n  let found = ${value}\n  if 1 > 2 { return found }\n  return found\n}`,
  (value) => `{\n  let found = [${value}]\n  for q in 1 .. 2 { found = found + [found[q - 1]] }\n  return found[2]\n}`,
];

function several(nodes: readonly AstNode[], random: RandomStream, change: Change): Rewritten {
  const edits = shuffled(random, nodes).flatMap((node, i) => {
    const changed = change(node, `moved${i}`);
    return changed ? { ...rangeOf(node), ...changed } : [];
  });
  return { edits: withoutNested(edits).slice(0, MAX_PLACES) };
}

const mentions = (node: AstNode, name: string): boolean => new RegExp(`\\b${name}\\b`).test(textOf(node));

const namesInUse = (places: Places): readonly string[] => [
  ...places.axes,
  ...places.all(ast.isLetDeclaration).map(({ name }) => name),
  ...METRIC_NAMES,
];

/** Rewrites several terms. Each gets a name of the experiment that it does not mention, for the variable of a loop. */
function withLoopVariables(
  places: Places,
  random: RandomStream,
  rewrite: (node: AstNode, variable: string) => { readonly text: string } | undefined,
) {
  let hidesAxis = false;
  const change = several(places.terms(), random, (node) => {
    const [variable] = shuffled(random, namesInUse(places)).filter((name) => !mentions(node, name));
    hidesAxis ||= places.axes.includes(variable);
    return rewrite(node, variable);
  });
  return { ...change, warnings: hidesAxis ? EXCEPTIONS.variablesNamedAsAxes.warnings : [] };
}

/** The parameters take names of the experiment, in another order. `extra` are literals that become arguments too. */
function asFunction(places: Places, random: RandomStream, node: AstNode, name: string, extra: readonly AstNode[] = []) {
  const inputs = [...places.inputsOf(node), ...extra];
  const names = shuffled(random, namesInUse(places));
  if (inputs.length > names.length || !inputs.every((input) => places.typeOf(input))) return undefined;
  const value = replaced(
    textOf(node),
    inputs.map((input, i) => ({ ...rangeOf(input), text: names[i] })),
    rangeOf(node).start,
  );
  const params = inputs.map((input, i) => `${names[i]}: ${places.typeOf(input)}`);
  return {
    text: `${name}(${inputs.map(textOf).join(', ')})`,
    declaration: `fn ${name}(${params.join(', ')}) ${pick(random, BODIES)(value)}`,
  };
}

const asColumn =
  (places: Places): Change =>
  (node, name) =>
    places.readsLoopVariable(node) || EXCEPTIONS.columnsDuringRuns.excludes(node, places)
      ? undefined
      : { text: name, line: `let ${name} = ${textOf(node)}` };

const constantComponents = (places: Places): readonly ast.Call[] =>
  places.components().filter((node) => places.inputsOf(node).length === 0);

const literalsIn = (places: Places, node: AstNode): readonly AstNode[] =>
  places.literals().filter((literal) => isInside(literal, (outer) => outer === node));

const isVariable = (node: unknown): node is AstNode & { name: string } =>
  [ast.isAxis, ast.isLetDeclaration, ast.isBinding, ast.isParameter, ast.isState].some((is) => is(node));

const bodyOf = (node: AstNode) => AstUtils.getContainerOfType(node, ast.isKindDeclaration);

/** The literals of the bodies, whose variables share a frame; without a body, the literals of the experiment. */
function literalsBesideVariables(places: Places): readonly AstNode[] {
  const inBodies = places.literals().filter(bodyOf);
  return inBodies.length > 0 ? inBodies : places.literals();
}

export const REWRITES: Readonly<Record<string, Rewrite>> = {
  'an expression moves into a column': (places, random) => several(places.terms(), random, asColumn(places)),

  'an expression moves into a function': (places, random) =>
    several(places.terms(), random, (node, name) => asFunction(places, random, node, name)),

  'an expression passes through a function of a network': (places, random) =>
    several(places.terms(), random, (node, name) => {
      const type = places.typeOf(node);
      const value = 'if length(ranks(g)) == 4 then a else 2 * a';
      const declaration = `fn ${name}(a: ${type}, g: topology) ${pick(random, BODIES)(value)}`;
      return type ? { text: `${name}(${textOf(node)}, ring(4, bandwidth: 1 GB/s))`, declaration } : undefined;
    }),

  'an expression moves into a comprehension': (places, random) =>
    withLoopVariables(places, random, (node, v) => {
      const e = textOf(node);
      const forms = [
        `sum([${e} for ${v} in 2 .. 2])`,
        `[${e} for ${v} in 0 .. 2 if ${v} > 0][1]`,
        `max([${v} for ${v} in [${e}]])`,
      ];
      return { text: pick(random, forms) };
    }),

  'a number becomes a loop variable': (places, random) =>
    withLoopVariables(places, random, (node, v) => {
      // The exponent of a quantity decides its type.
      const literals = literalsIn(places, node).filter((one) => !ast.isPower(one.$container));
      const [literal] = shuffled(random, literals);
      const item = literal && replaced(textOf(node), [{ ...rangeOf(literal), text: v }], rangeOf(node).start);
      return literal && { text: `sum([${item} for ${v} in [${textOf(literal)}]])` };
    }),

  'a condition moves into a function or a column': (places, random) => ({
    ...several(places.conditions(), random, (node, name) =>
      random.integer(2) && !EXCEPTIONS.conditionsOnAxes.excludes(node, places)
        ? asFunction(places, random, node, name)
        : asColumn(places)(node, name),
    ),
    warnings: EXCEPTIONS.movedComparisons.warnings,
  }),

  'a number moves into a constant, a default or an import': (places, random) => ({
    ...several(places.literals(), random, (node, name) => {
      const where = pick(random, ['declaration', 'imported']);
      return random.integer(2)
        ? { text: name, [where]: `let ${name} = ${textOf(node)}` }
        : {
            text: `${name}()`,
            [where]: `fn ${name}(a: ${places.typeOf(node)} = ${textOf(node)}) ${pick(random, BODIES)('a')}`,
          };
    }),
    warnings: EXCEPTIONS.importedText.warnings,
  }),

  'the loop variable of a constant takes a name from the place that reads it': (places, random) => ({
    ...several(literalsBesideVariables(places), random, (node, name) => {
      const variable = pick(random, places.all(isVariable, bodyOf(node) ?? places.experiment)).name;
      const list = `let ${name} = [${variable} * ${textOf(node)} for ${variable} in [1, 7]]`;
      return { text: `${name}[0]`, [pick(random, ['declaration', 'imported'])]: list };
    }),
    warnings: EXCEPTIONS.importedText.warnings,
  }),

  'a component moves into a constant or an import': (places, random) => ({
    ...several(constantComponents(places), random, (node, name) => {
      const isDeclared = places.all(ast.isKindDeclaration, places.model).some((kind) => mentions(node, kind.name));
      return {
        text: name,
        [isDeclared || random.integer(2) ? 'declaration' : 'imported']: `let ${name} = ${textOf(node)}`,
      };
    }),
    warnings: EXCEPTIONS.importedText.warnings,
  }),

  'a component moves into a function': (places, random) =>
    several(places.components(), random, (node, name) =>
      asFunction(places, random, node, name, shuffled(random, literalsIn(places, node)).slice(0, 1)),
    ),

  'a function or a comprehension builds the values of an axis': (places, random) => {
    const [node] = shuffled(random, constantComponents(places));
    const literal = node && literalsIn(places, node).at(-1);
    if (!literal) return { edits: [] };
    const call = (text: string): string => replaced(textOf(node), [{ ...rangeOf(literal), text }], rangeOf(node).start);
    const [a, b] = [textOf(literal), `2 * ${textOf(literal)}`];
    const axis = (values: string): Edit => ({
      ...rangeOf(node),
      text: 'moved',
      line: `vary (moved, which) = ${values}`,
    });
    const declaration = `fn made(a: ${places.typeOf(literal)}) ${pick(random, BODIES)(call('a'))}`;
    const forms = [
      { ...axis(`[(made(${a}), 1), (made(${b}), 2)]`), declaration },
      axis(`[(${call(`q * ${a}`)}, q) for q in 1 .. 2]`),
    ];
    return { baseline: [axis(`[(${call(a)}, 1), (${call(b)}, 2)]`)], edits: [pick(random, forms)] };
  },

  'a variable takes a name that is in use': (places, random) => {
    const variable = pick(random, places.all(isVariable, places.model));
    const isScope = (node: AstNode): node is AstNode =>
      [ast.isList, ast.isKindDeclaration, ast.isExperiment].some((is) => is(node));
    const scope = AstUtils.getContainerOfType(variable, isScope) as AstNode;
    const [name] = shuffled(random, [...namesInUse(places), ...BUILT_IN_NAMES]).filter(
      (one) => !mentions(scope, one) && !EXCEPTIONS.namesWithDirections.excludes(variable, one, places),
    );
    const text = textOf(scope).replace(new RegExp(`\\b${variable.name}\\b`, 'g'), name);
    return {
      edits: [{ ...rangeOf(scope), text }],
      renamed: scope === places.experiment ? { [variable.name]: name } : {},
      warnings: ast.isList(scope) && places.axes.includes(name) ? EXCEPTIONS.variablesNamedAsAxes.warnings : [],
    };
  },
};
