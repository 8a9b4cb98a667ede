/** The variables that a statement reads. */
import { type Body, type BodyStatement, statementsIn } from '../../api/body.ts';
import type { Expr } from '../../api/expr.ts';
import { namesIn } from '../../base/expr/walk.ts';

/** Without those of the statements inside it. */
function expressionsOf(value: unknown): readonly Expr[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('op' in value) return [value as Expr];
  return Object.values(value).flatMap((inner) => (isStatements(inner) ? [] : expressionsOf(inner)));
}

const isStatements = (value: unknown): value is BodyStatement[] => Array.isArray(value) && value[0]?.do !== undefined;

export const namesReadBy = (statement: BodyStatement | undefined): readonly string[] => [
  ...new Set(expressionsOf(statement).flatMap((expr) => [...namesIn(expr)])),
];

export const operandsOf = ({ statements }: Body, at: number): readonly string[] =>
  namesReadBy(statementsIn(statements).findLast((one) => one.at === at));
