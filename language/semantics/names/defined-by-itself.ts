/** Declarations that depend on themselves: the members of the cycle, also in other files, and the message. */
import { AstUtils } from 'langium';
import * as ast from '../../generated/ast.ts';
import type { Context, SpottedIssue } from '../context.ts';
import { simpleError } from '../issues.ts';
import { wholeModel } from './visible-declarations.ts';

/** The declarations of a cycle; each needs the next. */
export function openSince(declaration: ast.Importable, { declarations }: Context): readonly ast.Importable[] {
  const open = [...declarations].flatMap(([node, known]) => (known === 'open' ? [node as ast.Importable] : []));
  return open.slice(open.indexOf(declaration));
}

/** The issue for the use that closes the cycle, or that leads to another file. */
export function definedByItself(cycle: readonly ast.Importable[]): Omit<SpottedIssue, 'spot'> {
  const [first, ...others] = cycle;
  const model = wholeModel(first);
  const spell = (member: ast.Importable) => {
    const file =
      wholeModel(member) === model ? '' : ` in \`${AstUtils.getDocument(member).uri.path.split('/').pop()}\``;
    return `\`${member.name}\`${file}`;
  };
  const through = others.length > 0 ? `, through ${others.map(spell).join(' and ')}` : '';
  const related = cycle.map((node) => ({ node, message: `\`${node.name}\` is declared here` }));
  const hint = cycle.every(ast.isFnDeclaration)
    ? 'a function can only call itself directly; merge these functions into one'
    : undefined;
  return { ...simpleError('name/cycle', `\`${first.name}\` depends on itself${through}`, hint), related };
}
