/** The expressions that are evaluated with the results of an experiment: columns, claims, charts and the goal of a sweep. */
import type { Expr } from '../runtime/api/expr.ts';
import type { Chart, Claim, Experiment } from '../runtime/api/plan.ts';

export function expressionsOf({ columns, claims, charts, goal }: Experiment): Expr[] {
  return [
    ...columns.map(({ expr }) => expr),
    ...claims.flatMap(ofClaim),
    ...charts.flatMap(ofChart),
    ...(goal ? [goal.expr] : []),
  ];
}

const ofClaim = ({ condition, where }: Claim): Expr[] => (where ? [condition, where] : [condition]);

const ofChart = ({ args }: Chart): Expr[] =>
  Object.values(args).flatMap((arg) => {
    if (arg.is === 'figure') return [arg.figure.expr];
    return arg.is === 'figures' ? arg.figures.map(({ expr }) => expr) : [];
  });
