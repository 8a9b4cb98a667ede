/**
 * Finds the expressions in the text from which a value can come: through constants, declarations, functions, variables,
 * conditions, lists and axes. It reads the syntax tree alone, because linking needs the metrics of an experiment.
 */

import { type AstNode, AstUtils } from 'langium';
import type { Category } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { type Local, localsAround } from '../bodies/body-locals.ts';
import { recursiveCallsIn, resultsOf } from '../bodies/fn-results.ts';
import { indicesOf } from '../bodies/items.ts';
import { parameterOf } from '../bodies/parameter-of.ts';
import { calleeName, findAxis } from '../expectation.ts';
import { declarationsNamed } from '../names/declaration-index.ts';
import { referredName } from '../names/referred-name.ts';
import { zippedLists } from './zipped-lists.ts';

/** An expression, and how it was reached. */
export interface Origin {
  readonly node: ast.Expression;
  /** The call of the function that contains the node. */
  readonly caller?: Caller | undefined;
  /** For a node outside of the experiment, the expression of the experiment through which it is used. */
  readonly usedAt?: ast.Expression | undefined;
}

interface Caller extends Origin {
  readonly node: ast.Call;
  readonly fn: ast.FnDeclaration;
}

export interface OriginOptions {
  /** Selects among declarations of the same name. */
  readonly category?: Category | undefined;
  /** The current item of axes; any item of the others. With `null`, the name of an axis is itself an origin. */
  readonly items?: Readonly<Record<string, ast.Expression | undefined>> | null;
}

/** The indices that are applied to a list, outermost first; `undefined` for any item. */
type Path = readonly (number | undefined)[];

/** Functions that call each other multiply the ways to an expression. */
const MAX_VISITS = 20_000;
/** Ends a loop such as `list = list[0]`, which has a type error. */
const MAX_PATH = 8;

/** In the order of the text. Of conditions and lists, all alternatives are returned. */
export function originsOf(start: Origin, options: OriginOptions = {}): readonly Origin[] {
  const origins: Origin[] = [];
  const seen = new Map<Caller | undefined, Map<ast.Expression, Set<string>>>();
  const pending: Step[] = [{ ...start, path: [] }];
  for (let visits = 0; pending.length > 0 && visits < MAX_VISITS; visits++) {
    const step = pending.pop() as Step;
    const { node, caller, usedAt, path } = step;
    const nodes = seen.get(caller) ?? new Map<ast.Expression, Set<string>>();
    const paths = nodes.get(node) ?? new Set();
    const key = JSON.stringify(path);
    if (paths.has(key) || path.length > MAX_PATH) continue;
    seen.set(caller, nodes.set(node, paths.add(key)));
    const next = sourcesOf(step, options);
    if (next) for (const source of next.toReversed()) pending.push(source);
    else origins.push({ node, caller, usedAt });
  }
  return origins;
}

interface Step extends Origin {
  readonly path: Path;
}

/** A part of an unfinished line can be missing. */
const moveTo = (from: Step, node: ast.Expression | undefined, path = from.path): Step[] =>
  node ? [{ ...from, node, path }] : [];

const anyItem = (path: Path): Path => (path.length > 0 ? path.with(0, undefined) : path);

/** `undefined` for an origin. */
function sourcesOf(step: Step, options: OriginOptions): readonly Step[] | undefined {
  const { node, path } = step;
  if (ast.isGroup(node) && node.items.length === 1) return moveTo(step, node.items[0]);
  if (ast.isGroup(node) || ast.isList(node)) {
    const [index, ...rest] = path;
    const items = index !== undefined && index in node.items ? [node.items[index]] : node.items;
    return items.flatMap((item) => moveTo(step, item, rest));
  }
  if (ast.isConditional(node)) return [...moveTo(step, node.whenTrue), ...moveTo(step, node.whenFalse)];
  if (ast.isIndex(node)) {
    const indices = indicesOf(node).map((index) => (ast.isNumberLiteral(index) ? Number(index.value) : undefined));
    return moveTo(step, node.target, [...indices, ...path]);
  }
  if (ast.isArithmetic(node) && node.operator === '+' && (path.length > 0 || options.category))
    return [node.left, node.right].flatMap((side) => moveTo(step, side, anyItem(path)));
  if (ast.isCall(node)) return sourcesOfCall(step, node);
  return ast.isNameReference(node) ? sourcesOfName(step, referredName(node), options) : undefined;
}

function sourcesOfCall(step: Step, call: ast.Call): readonly Step[] | undefined {
  const [item, part, ...rest] = step.path;
  // Without two indices, the call is not used as a list of tuples. It can be a kind of a plugin.
  const lists = step.path.length > 1 ? zippedLists(call) : undefined;
  if (lists) return (part === undefined ? lists : [lists[part]]).flatMap((list) => moveTo(step, list, [item, ...rest]));
  const name = calleeName(call) ?? '';
  const declarations = declarationsNamed(call, name);
  const fn = declarations.find(ast.isFnDeclaration);
  if (!fn) {
    const reorders = name === 'reversed' && declarations.length === 0;
    return reorders ? moveTo(step, call.args[0]?.value, anyItem(step.path)) : undefined;
  }
  let running = step.caller;
  while (running && running.fn !== fn) running = running.caller;
  const caller = running ?? { node: call, fn, caller: step.caller, usedAt: step.usedAt };
  return resultsOf(fn).flatMap((result) => moveTo({ ...step, caller, usedAt: step.usedAt ?? call }, result));
}

function sourcesOfName(step: Step, name: string, { category, items = {} }: OriginOptions): readonly Step[] | undefined {
  const { node, path } = step;
  const [local] = localsAround(node, name);
  if (local) return [...initialValues(step, local), ...assignedValues(step, local)];
  const axis = findAxis(node, name);
  if (axis) {
    if (!items) return undefined;
    const item = Object.hasOwn(items, name) && items[name];
    const { axes, values } = axis.$container;
    return item ? moveTo(step, item) : moveTo(step, values?.start, [...pathOfItem(axes, axis), ...path]);
  }
  const lines = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements ?? [];
  const column = lines.filter(ast.isLetDeclaration).find((one) => one.name === name);
  if (column) return moveTo(step, column.value);
  const declared = declarationsNamed(node, name).find(
    (one) =>
      (ast.isLetDeclaration(one) || (ast.isKindDeclaration(one) && one.category === (category ?? one.category))) &&
      !AstUtils.hasContainerOfType(node, (around) => around === one),
  );
  return declared?.value && [{ node: declared.value, path, usedAt: step.usedAt ?? node }];
}

/** For a variable of a loop or of `vary`: any item, or its part of any tuple. */
const pathOfItem = (variables: readonly AstNode[], variable: AstNode): Path =>
  variables.length > 1 ? [undefined, variables.indexOf(variable)] : [undefined];

function initialValues(step: Step, local: Local): readonly Step[] {
  const { caller, path } = step;
  if (ast.isLetDeclaration(local)) return moveTo(step, local.value);
  if (ast.isBinding(local)) {
    const { names, values } = local.$container;
    return moveTo(step, values?.start, [...pathOfItem(names, local), ...path]);
  }
  if (!ast.isParameter(local) || !caller) return [];
  const passedBy = (call: ast.Call, from: Step): readonly Step[] => {
    const argument = call.args.find((one) => parameterOf(caller.fn, call, one) === local);
    return argument ? moveTo(from, argument.value) : moveTo(step, local.default);
  };
  return [
    ...passedBy(caller.node, { ...caller, path }),
    ...recursiveCallsIn(caller.fn).flatMap((call) => passedBy(call, step)),
  ];
}

function assignedValues(step: Step, local: Local): readonly Step[] {
  const body = step.caller?.fn.body;
  return (body ? nodesIn(body) : []).filter(ast.isAssignment).flatMap(({ target, value }) => {
    let [variable, nIndices] = [target, 0];
    for (; ast.isIndex(variable); variable = variable.target) nIndices += variable.axes.length;
    const isLocal = ast.isNameReference(variable) && localsAround(variable, referredName(variable))[0] === local;
    return isLocal ? moveTo(step, value, step.path.slice(nIndices)) : [];
  });
}
