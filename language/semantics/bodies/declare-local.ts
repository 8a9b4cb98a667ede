/** Records the type of a local name, and reports a name that is already taken. */
import type { AstNode } from 'langium';
import type { Context } from '../context.ts';
import { simpleError } from '../issues.ts';
import { lineOf } from '../lines/line-of.ts';
import type { Type } from '../types.ts';
import { isDeclaredAround, type Local, localsAround } from './body-locals.ts';
import { givenNamesAt } from './given-names.ts';

export function declareLocal(node: Local, type: Type, context: Context): void {
  context.locals.set(node, type);
  const { name } = node;
  if (name === undefined) return;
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

/** The meaning of a predefined name that the local has too. */
export function givenMeaning(node: Local): string | undefined {
  const doc = givenNamesAt(node).find(({ name, word, isCall }) => name === node.name && !word && !isCall)?.doc;
  return doc && doc.charAt(0).toLowerCase() + doc.slice(1).replace(/\.$/, '');
}
