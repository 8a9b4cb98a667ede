/** Records the type of a local name, and reports a name that is already taken. */

import type { AstNode } from 'langium';
import type * as ast from '../../generated/ast.ts';
import { isTupleLine } from '../../syntax/unpacking.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import type { Context } from '../context.ts';
import { simpleError } from '../issues.ts';
import { lineOf } from '../lines/line-of.ts';
import { isPlaceholder } from '../names/placeholder.ts';
import type { Type } from '../types.ts';
import { PURE_NUMBER } from '../types.ts';
import { isDeclaredAround, isLocal, type Local, localsAround } from './body-locals.ts';
import { type GivenName, givenNamesAt } from './given-names.ts';
import { typeOfName } from './type-names.ts';

export function declareLocal(node: Local, type: Type, context: Context): void {
  context.locals.set(node, type);
  const { name } = node;
  if (name === undefined || isTupleLine(node) || isPlaceholder(node)) return;
  const spot = { node: node as AstNode, property: 'name' };
  const before = localsAround(node, name).find((local) => local !== node && isDeclaredAround(local, node));
  if (before) {
    const message = `\`${name}\` is already declared on line ${lineOf(before)}`;
    const hint = 'to change a variable, omit `let`; otherwise rename one of them';
    context.report({ ...simpleError('name/duplicate', message, hint), spot });
    return;
  }
  const known = givenMeaning(node);
  if (known === undefined) return;
  const message = `\`${name}\` is already defined here: ${known}`;
  context.report({ ...simpleError('name/duplicate', message, 'use another name'), spot });
}

const givenLike = (node: Local): GivenName | undefined =>
  givenNamesAt(node).find(({ name, word, isCall }) => name === node.name && !word && !isCall);

/**
 * The name of a parameter in the plan. A body reads the built-in variable of the same name. If that cannot take the
 * place of the parameter, as a number cannot replace an aggregator, the parameter gets a name of its own.
 */
export function nameInBody(parameter: ast.Parameter): string {
  const given = givenLike(parameter);
  if (!given || canReplace(given.type, typeOfName(parameter.type))) return parameter.name;
  const taken = nodesIn(parameter.$container)
    .filter(isLocal)
    .map((local) => local.name);
  let { name } = parameter;
  while (taken.includes(name)) name += '_';
  return name;
}

function canReplace(given: Type, declared: Type): boolean {
  if (declared.is === 'kind' || declared.is === 'text') return false;
  if (declared.is !== 'list') return given.is !== 'list';
  return (given.is === 'list' || given.is === 'vector') && canReplace(PURE_NUMBER, declared.item);
}

/** The meaning of a predefined name that the local has too. */
export function givenMeaning(node: Local): string | undefined {
  const doc = givenLike(node)?.doc;
  return doc && doc.charAt(0).toLowerCase() + doc.slice(1).replace(/\.$/, '');
}
