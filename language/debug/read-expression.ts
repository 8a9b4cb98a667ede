/**
 * Checks an expression of the debugger as if it stood at a place of a body or function. Its tree points to that place
 * as its container, so that it sees the same names, while the tree of the file stays unchanged.
 */
import { type AstNode, EmptyFileSystem } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { Expr } from '../../runtime/api/expr.ts';
import * as ast from '../generated/ast.ts';
import { createPlainServices } from '../plain-services.ts';
import { localsAround } from '../semantics/bodies/body-locals.ts';
import { givenNamesAt } from '../semantics/bodies/given-names.ts';
import type { Context } from '../semantics/context.ts';
import type { ElaboratedFile } from '../semantics/elaborate-file.ts';
import { declarationsNamed } from '../semantics/names/declaration-index.ts';
import { BOOLEAN, PURE_NUMBER } from '../semantics/types.ts';
import { elaborate, elaborateAs } from '../semantics/values/elaborate-expression.ts';

/** The message is for the user. */
export class ExpressionError extends Error {}

/** `place` is a statement, the block of a body for its end, or a function. */
export type ReadExpression = (text: string, place: AstNode, isCondition: boolean, metrics: readonly string[]) => Expr;

/** Every expression of the debugger can read these, also in bodies that do not have them. */
const EVERYWHERE = ['step', 'worker'];

/** The parameters, locals and predefined names that are in scope. */
export function variablesAt(place: AstNode): readonly string[] {
  const declared = ast.isFnDeclaration(place) ? place.parameters : localsAround({ $type: 'Block', $container: place });
  return [...declared, ...givenNamesAt(place)].map(({ name }) => name);
}

export function createExpressionReader(model: ast.Model, file: ElaboratedFile, catalog: Catalog): ReadExpression {
  const parser = createPlainServices(EmptyFileSystem, catalog).syncline.parser.LangiumParser;
  return (text, place, isCondition, metrics) => {
    const words: readonly string[] = text.match(/\w+/g) ?? [];
    const known = variablesAt(place);
    const usedMetrics = metrics.filter(
      (name) => words.includes(name) && declarationsNamed(place, name).every(ast.isExperiment),
    );
    const added = [...new Set([...EVERYWHERE, ...usedMetrics])].filter((name) => !known.includes(name));
    const lines = [...added.map((name) => `let ${name} = 0`), `let value = ${text}`];
    const { value, lexerErrors, parserErrors } = parser.parse<ast.Model>(`optimizer o {\n${lines.join('\n')}\n}`);
    const [declaration, ...others] = value.declarations;
    const block = ast.isKindDeclaration(declaration) ? declaration.body : undefined;
    const lets = block?.statements.filter(ast.isLetDeclaration) ?? [];
    if (
      !block ||
      lexerErrors.length + parserErrors.length + others.length > 0 ||
      block.statements.length !== lines.length
    ) {
      const why = /^\s*\w+\s*[-+*/]?=[^=]/.test(text)
        ? '; the debugger cannot change a run'
        : text.includes('**')
          ? '; write `^` for a power'
          : '';
      throw new ExpressionError(`expected one expression, found \`${text.trim()}\`${why}`);
    }
    // Only the expression of a function sees its parameters.
    Object.assign(block, { $container: ast.isFnDeclaration(place) ? { ...place, value: block } : place });
    const context: Context = {
      ...{ catalog, model, phase: 'body', depth: 0, defer: () => {}, reportOf: () => () => {} },
      ...{ cycles: new Map(), axisTypes: new Map(), axisValues: new Map(), watches: new Map() },
      declarations: new Map(file.declarations),
      bodies: new Map(file.bodies),
      locals: new Map([...file.locals, ...lets.map((one) => [one, PURE_NUMBER] as const)]),
      report({ severity, message, hint }) {
        if (severity === 'error') throw new ExpressionError(hint ? `${message}; ${hint}` : message);
      },
    };
    const node = lets[lets.length - 1].value;
    const { expr } = isCondition
      ? elaborateAs(node, { type: BOOLEAN, what: 'a breakpoint' }, context)
      : elaborate(node, context);
    if (!expr) throw new ExpressionError(`\`${text.trim()}\` has no value`);
    return expr;
  };
}
