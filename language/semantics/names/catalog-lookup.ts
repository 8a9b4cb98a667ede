/**
 * Looks an unknown word up in the whole catalog: among kinds, their parameters and their options, also by their other
 * names. The hint shows the text that uses what was found, because it often belongs to another construct than the guess.
 */
import { BODY_CATEGORIES } from '../../../runtime/api/body.ts';
import { nounOf, withArticle } from '../../../runtime/api/categories.ts';
import type { AnyDescriptor, Catalog, Category } from '../../../runtime/api/descriptor.ts';
import { hasName, type OtherNames, otherNamesOf } from '../../../runtime/api/other-names.ts';
import { SETTINGS, type Setting } from '../../../runtime/api/settings.ts';
import { isRequired } from '../../../runtime/api/statement-kinds.ts';
import { perContent } from '../../queries/per-content.ts';
import { code, orList } from '../issues.ts';
import { abbreviates, hasWords, haveSameWords, wordsOf } from './same-words.ts';

/** Where the word was written. */
export interface Place {
  /** Of the expected kind, or of the kind that has the argument. */
  readonly category: Category;
  /** The words of the line, without the names of arguments. Kinds among them are preferred. */
  readonly used: readonly string[];
  readonly catalog: Catalog;
}

/** Other software has one list of arguments for what these kinds of a line share. */
const NEIGHBOURS: Partial<Record<Category, readonly Category[]>> = {
  division: ['workload', 'topology'],
  workload: ['division'],
  optimizer: ['problem', 'workers', 'schedule'],
  problem: ['optimizer', 'workers'],
  workers: ['optimizer', 'problem'],
  topology: ['routing'],
  algorithm: ['overlap', 'engine'],
};

/** The parts of operations. `$` is the kind. */
const CLAUSES: Partial<Record<Category, string>> = {
  problem: 'train $ with …',
  optimizer: 'train … with $',
  workers: 'across $',
  topology: 'on $',
  algorithm: 'using $',
  workload: 'allreduce $ on …',
  division: 'pretrain … with $',
  chart: 'chart $',
  metric: 'measure $',
};

export function isKnownAs(name: string, record: OtherNames, word: string): boolean {
  const names = [name, ...otherNamesOf(record)];
  return hasName(names, word) || names.some((one) => haveSameWords(one, word));
}

const namesKind = (word: string, kind: AnyDescriptor): boolean =>
  isKnownAs(kind.name, kind, word) || abbreviates(word, kind.name);

/** The kinds that can stand near a place, nearest first. */
export function kindsNear({ category, used, catalog }: Place): readonly AnyDescriptor[] {
  const kindsOf = (categories: readonly Category[]) =>
    categories.flatMap((one) => catalog.kinds.filter((kind) => kind.category === one));
  const argumentsOf = (kinds: readonly AnyDescriptor[]) =>
    kindsOf([...new Set(kinds.flatMap(({ params }) => Object.values(params).flatMap(({ of }) => of ?? [])))]);
  const own = kindsOf([category]);
  // Only `pretrain` has a parallel layout.
  const neighbours = kindsOf(NEIGHBOURS[category] ?? []).filter(
    (kind) => kind.category !== 'division' || !used.includes('allreduce'),
  );
  const isUsed = ({ name }: AnyDescriptor): boolean => used.includes(name);
  const inner = argumentsOf(own.filter(isUsed));
  const inLine = catalog.kinds.filter((kind) => kind.category !== category && isUsed(kind));
  return [
    ...new Set([...neighbours.filter(isUsed), ...inLine, ...inner, ...neighbours, ...own, ...argumentsOf(neighbours)]),
  ];
}

/** A call of a kind where it can stand: `workers(…, barrier: asynchronous)`, or the line `overlap bucket(25 MB)`. */
function inItsPlace(call: string, category: Category, place: Place): string | undefined {
  const setting = SETTINGS.find(({ takes }: Setting) => takes.of === category);
  if (setting) return `the line ${code(`${setting.word} ${call}`)}`;
  const clause = CLAUSES[category];
  if (clause) return code(category === place.category ? call : clause.replace('$', () => call));
  const takers = [...kindsNear(place), ...place.catalog.kinds].flatMap((kind) =>
    Object.keys(kind.params).flatMap((param) => (kind.params[param].of === category ? { kind, param } : [])),
  );
  const taker = takers.find(({ kind }) => place.used.includes(kind.name)) ?? takers.at(0);
  return taker && code(`${taker.kind.name}(…, ${taker.param}: ${call})`);
}

/** The name alone if it needs no arguments. */
const exampleOf = ({ name, params, examples }: AnyDescriptor): string =>
  Object.values(params).some(isRequired) ? (examples[0] ?? name) : name;

/** `undefined` for a kind that files cannot use, such as the cause of a diagnosis. */
const useOfKind = (kind: AnyDescriptor, place: Place): string | undefined =>
  inItsPlace(exampleOf(kind), kind.category, place);

/** For a word that names a kind of another category, or one that wraps the kind at the place. */
export function kindHint(word: string, place: Place, isWanted: (kind: AnyDescriptor) => boolean): string | undefined {
  const kind =
    kindsNear(place).find((one) => isWanted(one) && namesKind(word, one)) ??
    place.catalog.kinds.find((one) => isWanted(one) && hasName([one.name], word));
  const use = kind && useOfKind(kind, place);
  if (!use) return undefined;
  const what = kind.category === place.category ? 'a separate kind' : withArticle(kind.category);
  return `this is ${what}, as in ${use}`;
}

/** For a word that names a parameter or an option of another kind. */
export function argumentHint(
  word: string,
  place: Place,
  isWanted: (kind: AnyDescriptor) => boolean = () => true,
): string | undefined {
  const near = kindsNear(place).filter(isWanted);
  for (const kind of near) {
    const name = Object.keys(kind.params).find((one) => isKnownAs(one, kind.params[one], word));
    if (!name) continue;
    const { suggestions, default: usual } = kind.params[name];
    return useOfArgument(kind, `${name}: ${suggestions?.find((text) => text !== String(usual)) ?? '…'}`, place);
  }
  for (const kind of near) {
    for (const [name, { choices = {} }] of Object.entries(kind.params)) {
      const choice = Object.keys(choices).find((one) => hasName([one], word));
      if (choice) return useOfArgument(kind, `${name}: ${choice}`, place);
    }
  }
  return undefined;
}

function useOfArgument(kind: AnyDescriptor, argument: string, place: Place): string {
  const call = `${kind.name}(${Object.keys(kind.params).length > 1 ? '…, ' : ''}${argument})`;
  return `${code(kind.name)} has this setting, as in ${inItsPlace(call, kind.category, place) ?? code(call)}`;
}

/** Suggestions for a name of several words. */
const MAX_RELATED = 3;

/** For an unknown kind that is not a typo. `undefined` if the catalog has nothing better than the `similar` names. */
export function unknownKindHint(name: string, place: Place, similar: readonly string[]): string | undefined {
  const inputs = [name, place.category, place.used.join(), similar.join()];
  return knownHints(place.catalog, inputs, () => findUnknownKindHint(name, place, similar));
}

/** Each trial of a repair asks for the same names again. */
const knownHints = perContent<string | undefined>('hint for an unknown kind');

function findUnknownKindHint(name: string, place: Place, similar: readonly string[]): string | undefined {
  const { category, catalog } = place;
  const isOther = (kind: AnyDescriptor): boolean => kind.category !== category;
  const whole = kindHint(name, place, isOther) ?? argumentHint(name, place);
  if (whole) return whole;
  const words = wordsOf(name);
  const related = catalog.kinds.filter(
    (kind) => !isOther(kind) && [kind.name, ...otherNamesOf(kind)].some((one) => hasWords(words, wordsOf(one))),
  );
  if (related.length === 0) return undefined;
  // `asyncSgd` is `sgd` with another barrier.
  const rest = words.filter((word) => !hasWords(wordsOf(related[0].name), [word])).join(' ');
  const part = kindsNear(place).find((kind) => isOther(kind) && namesKind(rest, kind));
  if (part) return `write ${code(related[0].name)}, and ${useOfKind(part, place)}`;
  if (related.some((kind) => similar.includes(kind.name))) return undefined;
  return `${related.length > 1 ? 'related kinds are' : 'a related kind is'} ${orList(related.slice(0, MAX_RELATED).map(exampleOf))}`;
}

/** What to do if no kind fits. */
export function otherKindsHint(name: string, category: Category): string {
  const list = `\`syncline list ${category}\` shows all`;
  const hasBody = BODY_CATEGORIES.some((one) => one === category);
  return hasBody ? `${list}, and ${code(`${category} ${name} { … }`)} defines your own ${nounOf(category)}` : list;
}
