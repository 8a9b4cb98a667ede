/** Finds the bodies in a plan, and their `measure` lines. */
import { type Body, statementsIn } from '../../api/body.ts';
import type { KindExpr } from '../../api/expr.ts';

export const measureNames = ({ statements }: Body): readonly string[] =>
  statementsIn(statements).flatMap((one) => (one.do === 'measure' ? [one.name] : []));

export const hasMeasures = (body: Body): boolean => measureNames(body).length > 0;

const found = new WeakMap<object, ReadonlyMap<Body, string>>();

/** The bodies in a part of a plan or of a point, also those that other bodies use, with the names of their kinds. */
export function bodiesIn(part: object): ReadonlyMap<Body, string> {
  const known = found.get(part);
  if (known) return known;
  const [bodies, seen] = [new Map<Body, string>(), new Set<object>()];
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null || seen.has(value)) return;
    seen.add(value);
    const { kind, body } = value as Partial<KindExpr>;
    if (typeof kind === 'string' && body) bodies.set(body, kind);
    for (const inner of Object.values(value)) {
      if (typeof kind !== 'string' || !body || inner !== body) visit(inner);
      // A body outlives the plans that use it, so its result is usually cached.
      else for (const [used, name] of bodiesIn(body)) bodies.set(used, name);
    }
  };
  visit(part);
  found.set(part, bodies);
  return bodies;
}
