/** The error of `syncline new` for a name that is no template. */
import { UsageError } from '../../driver/environment.ts';
import { orList } from '../../language/semantics/issues.ts';
import { nearest } from '../../language/semantics/names/nearest.ts';

export function unknownTemplate(name: string, known: readonly string[]): UsageError {
  const near = nearest(name, known);
  const hint = near.length > 0 ? `; did you mean ${orList(near)}?` : '';
  return new UsageError(`expected ${orList(known)}, found \`${name}\`${hint}`);
}
