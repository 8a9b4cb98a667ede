/** The collective of a line at one point. */
import { type Collective, collectiveSpelled } from '../../api/collective.ts';
import type { Expr, Value } from '../../api/expr.ts';
import type { Job } from '../../api/plan.ts';
import { describeValue } from './evaluate.ts';
import { EvaluationError } from './evaluation-error.ts';

/** @throws EvaluationError */
export function collectiveAt(
  { collective = 'allReduce', operation }: Pick<Job, 'collective' | 'operation'>,
  valueAt: (expr: Expr) => Value | undefined,
): Collective {
  const word = operation && valueAt(operation);
  if (word === undefined) return collective;
  const found = typeof word === 'string' && collectiveSpelled(word);
  if (!found) throw new EvaluationError(`expected a collective after \`run\`, found ${describeValue(word)}`);
  return found;
}

/** Plans and runs omit the all-reduce. */
export const collectiveField = (collective: Collective): Pick<Job, 'collective'> =>
  collective === 'allReduce' ? {} : { collective };
