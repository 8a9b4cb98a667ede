/** Warns of parameters that a declaration never reads, and of states whose assignment was forgotten. */
import type { AstNode } from 'langium';
import { groupBy } from '../../../runtime/base/group-by.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { type Context, sourceText } from '../context.ts';
import { calleeName } from '../expectation.ts';
import { warning } from '../issues.ts';
import { referredName } from '../names/referred-name.ts';

/** The states of a problem are its weights, which the optimizer changes. */
const KEEPS_STATES: readonly unknown[] = ['optimizer', 'compressor', 'aggregator', 'attack'];

/** For a declaration without errors. */
export function checkUnread(declaration: ast.KindDeclaration | ast.FnDeclaration, context: Context): void {
  const nodes = nodesIn(declaration);
  const references = groupBy(nodes.filter(ast.isNameReference), referredName);
  for (const parameter of declaration.parameters) {
    // A parameter that is called, or that a built-in name hides, is mentioned but not linked.
    if (references.has(parameter.name) || parameter.name.startsWith('_')) continue;
    const message = `\`${declaration.name}\` never reads its parameter \`${parameter.name}\`, so every value gives the same result`;
    const issue = warning('body/unread-parameter', message, 'use it, remove it, or begin its name with `_`');
    context.report({ ...issue, isFaded: true, spot: { node: parameter, property: 'name' } });
  }
  if (!ast.isKindDeclaration(declaration) || !KEEPS_STATES.includes(declaration.category)) return;
  for (const state of nodes.filter(ast.isState)) {
    const uses = (references.get(state.name) ?? []).filter(({ target }) => target?.ref === state);
    if (uses.some(isAssigned) || !looksForgotten(state, uses)) continue;
    const message = `the state \`${state.name}\` is never assigned, so it stays \`${sourceText(state.value)}\``;
    const hint = `add a line \`${state.name} = …\`, or declare a constant with \`let\``;
    context.report({ ...warning('method/constant-state', message, hint), spot: { node: state, property: 'name' } });
  }
}

function isAssigned(node: AstNode): boolean {
  const parent = node.$container;
  if (ast.isIndex(parent) && parent.target === node) return isAssigned(parent);
  return ast.isAssignment(parent) && parent.target === node;
}

/**
 * A state can keep its starting value on purpose: the first weights, a random draw, or a vector of zeros or ones that
 * is passed on. Zeros in a calculation, and a plain number, are of no use unless they change.
 */
function looksForgotten({ value, type }: ast.State, uses: readonly ast.NameReference[]): boolean {
  if (type && ast.isNumberLiteral(value)) return uses.length > 0;
  return isZero(value) && uses.some(isCalculatedWith);
}

function isZero(value: ast.Expression): boolean {
  if (ast.isList(value)) return value.items.length > 0 && value.items.every(isZero);
  return ast.isNumberLiteral(value) ? Number(value.value) === 0 : ast.isCall(value) && calleeName(value) === 'zeros';
}

/** Whether the value is an operand, also through an index or a function of one argument such as `sqrt`. */
function isCalculatedWith(node: AstNode): boolean {
  const parent = node.$container;
  if (ast.isGroup(parent) || (ast.isIndex(parent) && parent.target === node)) return isCalculatedWith(parent);
  const call = ast.isArgument(parent) ? parent.$container : undefined;
  if (ast.isCall(call)) return call.args.length === 1 && !/At$/.test(calleeName(call) ?? '') && isCalculatedWith(call);
  return ast.isArithmetic(parent) || ast.isPower(parent) || ast.isUnary(parent);
}
