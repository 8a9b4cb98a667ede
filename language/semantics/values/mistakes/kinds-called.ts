/** Kinds that have another name elsewhere: NCCL's `tree` is `doubleBinaryTree`. */

import type { AnyDescriptor, Catalog, Category } from '../../../../runtime/api/descriptor.ts';
import type { Fix, Issue } from '../../../../runtime/api/issue.ts';
import { hasName, isCalled } from '../../../../runtime/api/other-names.ts';
import { modelNamed } from '../../../../runtime/workloads/import/model-named.ts';
import { code, orList, replaceBy, replaceLikelyBy, simpleError } from '../../issues.ts';
import { isKnownAs } from '../../names/catalog-lookup.ts';
import { plainName } from '../../names/nearest.ts';
import { wordsOf } from '../../names/same-words.ts';

export function kindsCalled(name: string, category: Category | undefined, catalog: Catalog): readonly string[] {
  const model = !category || category === 'workload' ? modelNamed(name, catalog) : undefined;
  if (model && model.name !== name) return [model.name];
  const kinds = catalog.kinds.filter((kind) => !category || kind.category === category);
  const called = kinds.filter((kind) => isCalled(kind, name));
  const isCompound = called.length === 0 && category && wordsOf(name).length > 1;
  const found = isCompound ? kinds.filter((kind) => kind.name !== name && isKnownAs(kind.name, kind, name)) : called;
  return found.map((kind) => kind.name);
}

/** The same for any spelling of a name: `AdamW`, `fat-tree`, `meta-llama/Llama-3.1-8B`. */
export function kindsSpelled(text: string, category: Category | undefined, catalog: Catalog): readonly string[] {
  const same = catalog.kinds.filter((kind) => (!category || kind.category === category) && hasName([kind.name], text));
  return [...new Set(same.length > 0 ? same.map(({ name }) => name) : kindsCalled(text, category, catalog))];
}

/** Only another spelling of the same name is certain; other names can mean a related kind, or another version. */
export const replaceByKinds = (written: string, kinds: readonly string[]): Fix[] =>
  kinds.map((kind) => (kinds.length === 1 ? replaceLikelyBy(kind, hasName([kind], written)) : replaceBy(kind)));

/** What to write for a language model that the catalog does not have. */
export const OTHER_MODEL =
  '`syncline list workload` shows the built-in models; `syncline import config.json` writes any other as `transformer(…)`';

/** The name with hyphens at the start of `text`, such as `llama-3-8b`, if it means a kind. */
export function dashedKindAt(
  text: string,
  category: Category | undefined,
  catalog: Catalog,
): { readonly written: string; readonly issue: Issue } | undefined {
  const written = /^[A-Za-z][\w./]*(?:-[\w./]+)+/.exec(text)?.[0];
  if (written === undefined) return undefined;
  const kinds = kindsSpelled(written, category, catalog);
  if (kinds.length === 0 && category !== 'workload') return undefined;
  const hint = kinds.length > 0 ? `write ${orList(kinds)}` : OTHER_MODEL;
  const fixes = replaceByKinds(written, kinds);
  return {
    written,
    issue: simpleError('name/unknown', `there is no ${category ?? 'name'} ${code(written)}`, hint, fixes),
  };
}

/** Why a kind has no parameter for what other software calls `name`, if it follows from the others. */
export const impliedHint = ({ implied = [] }: AnyDescriptor, name: string): string | undefined =>
  implied.find(({ names }) => names.includes(plainName(name)))?.hint;

/** The argument that means the same as `name: value`; empty if the kind needs none. */
export function impliedReplacement({ implied = [] }: AnyDescriptor, name: string, value: string): string | undefined {
  const { replacements = {} } = implied.find(({ names }) => names.includes(plainName(name))) ?? {};
  const word = value.replaceAll('"', '');
  const template: string | undefined = replacements[Object.hasOwn(replacements, word) ? word : '*'];
  const isOperand = template?.includes('$ ') && /\W/.test(value);
  return template?.replace('$', () => (isOperand ? `(${value})` : value));
}
