/** Finds reference pages by name, or by `category/name` if several categories have the name. */

import { UsageError } from '../../driver/environment.ts';
import { entriesNamed, parameterEntries } from '../../language/docs/entries-named.ts';
import type { Entry } from '../../language/docs/reference-entries.ts';
import { orList } from '../../language/semantics/issues.ts';
import { nearest } from '../../language/semantics/names/nearest.ts';

/**
 * Returns at least one page, or those of all categories with the name. @throws UsageError for an unknown name, with
 * similar ones.
 */
export function findEntries(wanted: string, entries: readonly Entry[]): readonly Entry[] {
  const slash = wanted.indexOf('/');
  const category = slash < 0 ? undefined : wanted.slice(0, slash);
  const name = wanted.slice(slash + 1);
  if (category !== undefined) categoryOf(category, entries);
  const among = entries.filter((entry) => category === undefined || entry.category === category);
  const found = entriesNamed(name, among);
  if (found.length > 0) return found;
  const near = nearest(name, [
    ...new Set([...among, ...(category ? [] : parameterEntries(among, () => true))].map((entry) => entry.name)),
  ]);
  const hint = near.length > 0 ? `; did you mean ${orList(near)}?` : '; `syncline list` shows all names';
  throw new UsageError(`there is no ${category ?? 'kind, parameter, metric, function or keyword'} \`${name}\`${hint}`);
}

/** @throws UsageError for an unknown category. */
export function categoryOf(wanted: string, entries: readonly Entry[]): Entry['category'] {
  const all = [...new Set(entries.map(({ category }) => category))];
  const found = all.find((category) => category === wanted);
  if (found) return found;
  const [near] = nearest(wanted, all);
  throw new UsageError(
    `there is no category \`${wanted}\`; ${near ? `did you mean \`${near}\`?` : `expected ${orList(all)}`}`,
  );
}
