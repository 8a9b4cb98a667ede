/**
 * Finds the descriptor of a kind in a plan: in the catalog, or created from its body. All code uses this function, so
 * that kinds in the language and built-in kinds are handled in the same way.
 */

import type { Body } from '../api/body.ts';
import type { AnyDescriptor, Catalog, Category, KindsByCategory, ParamValue } from '../api/descriptor.ts';
import type { KindExpr, KindValue } from '../api/expr.ts';
import type { CatalogAccess } from '../base/compiler/compile-expr.ts';
import { EvaluationError } from '../base/expr/evaluation-error.ts';
import { bodyFunctions } from './body-kind.ts';
import { createCallBinder } from './functions/bind-functions.ts';

type Named = Pick<KindValue | KindExpr, 'category' | 'kind' | 'body'>;

const made = new WeakMap<Catalog, WeakMap<Body, AnyDescriptor>>();

const bodies = new WeakMap<AnyDescriptor, Body>();

/** `undefined` for a kind of the catalog. */
export const bodyOfDescriptor = (descriptor: AnyDescriptor): Body | undefined => bodies.get(descriptor);

export function descriptorOf({ category, kind, body }: Named, catalog: Catalog): AnyDescriptor | undefined {
  if (!body) return catalog.find(category, kind);
  const ofCatalog = made.get(catalog) ?? new WeakMap<Body, AnyDescriptor>();
  made.set(catalog, ofCatalog);
  const descriptor = ofCatalog.get(body) ?? bodyDescriptor(kind, body, catalog);
  ofCatalog.set(body, descriptor);
  bodies.set(descriptor, body);
  return descriptor;
}

/** Access to a catalog that has every kind. */
export type KindOf = ((kind: KindExpr) => AnyDescriptor) & CatalogAccess;

export function createKindOf(catalog: Catalog): KindOf {
  const kindOf = (kind: KindExpr): AnyDescriptor => {
    const descriptor = descriptorOf(kind, catalog);
    if (!descriptor) throw new EvaluationError(`expected a known ${kind.category}, found \`${kind.kind}\``);
    return descriptor;
  };
  return Object.assign(kindOf, { bindCall: createCallBinder(catalog.functions) });
}

/** The same as `descriptorOf` for a value of a given category. */
export function descriptorIn<C extends Category>(
  category: C,
  value: Named,
  catalog: Catalog,
): KindsByCategory[C] | undefined {
  return value.category === category ? (descriptorOf(value, catalog) as KindsByCategory[C] | undefined) : undefined;
}

/** The functions that a run needs. Parameters were checked in the file, and the editor reads them from its text. */
function bodyDescriptor(name: string, body: Body, catalog: Catalog): AnyDescriptor {
  return {
    category: body.category,
    name,
    summary: '',
    doc: '',
    cites: [],
    params: body.params,
    examples: [],
    ...bodyFunctions(body, catalog),
  } as unknown as AnyDescriptor;
}

/** The values of a kind in a plan, with defaults for parameters that were added after the plan was written. */
export function valuesOf({ params }: AnyDescriptor, { args }: Pick<KindValue, 'args'>): KindValue['args'] {
  const missing = Object.entries(params).flatMap(([name, { default: value, kind }]): [string, ParamValue][] =>
    args[name] === undefined && value !== undefined && kind !== 'kind' ? [[name, value]] : [],
  );
  return missing.length > 0 ? { ...args, ...Object.fromEntries(missing) } : args;
}
