/**
 * Caches the results of checks by the content of the kinds that they read. An edit elaborates its whole experiment
 * again, but usually changes one kind, so the results for the other kinds and points are still known.
 */
import type { Body } from '../../../runtime/api/body.ts';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { KindValue } from '../../../runtime/api/expr.ts';
import { createLruCache, type LruCache } from '../../../runtime/base/numbers/lru-cache.ts';
import { keyOf } from './key-of.ts';

/** A result can keep a body, and with it the syntax tree of an earlier version, or a data file. */
const MOST_KEPT = 200;
/** Characters of a key that count as one more result. */
const PER_RESULT = 5_000;

/** Plain data, such as a kind value. */
type Input = object | boolean | number | string | null | undefined;

/** Results that are also kept with a body, for as long as it exists. */
const MOST_PER_BODY = 12;

/** `body` is a body among the inputs. Its latest results are kept however many other bodies a project has. */
export type ContentCache<T> = (catalog: Catalog, inputs: readonly Input[], compute: () => T, body?: Body) => T;

interface Entry<T> {
  readonly result: T;
  readonly weight: number;
}

interface Caches<T> {
  readonly recent: LruCache<Entry<T>>;
  readonly byBody: WeakMap<Body, LruCache<Entry<T>>>;
}

const weightOf = ({ weight }: Entry<unknown>): number => weight;

/** `compute` must depend only on the catalog and the inputs, which must never change. Errors are not cached. */
export function createContentCache<T>(): ContentCache<T> {
  const caches = new WeakMap<Catalog, Caches<T>>();
  return (catalog, inputs, compute, body) => {
    const { recent, byBody }: Caches<T> = caches.get(catalog) ?? {
      recent: createLruCache<Entry<T>>(MOST_KEPT, weightOf),
      byBody: new WeakMap(),
    };
    if (!caches.has(catalog)) caches.set(catalog, { recent, byBody });
    const key = inputs.map(contentOf).join('\n');
    const weight = key.includes('{"longText":') ? MOST_KEPT / 4 : 1 + key.length / PER_RESULT;
    const lookUp = (): Entry<T> => recent.get(key, () => ({ result: compute(), weight }));
    if (!body || weight > MOST_PER_BODY) return lookUp().result;
    const own = byBody.get(body) ?? createLruCache<Entry<T>>(MOST_PER_BODY, weightOf);
    byBody.set(body, own);
    return own.get(key, lookUp).result;
  };
}

const contents = new WeakMap<object, string>();

/** The key of one input, computed once for each object. */
export function contentOf(input: Input): string {
  if (typeof input !== 'object' || input === null) return String(input);
  const content = contents.get(input) ?? newContentOf(input);
  contents.set(input, content);
  return content;
}

/** Points often build new kinds around the same large argument, such as a workload, whose key is then reused. */
function newContentOf(input: object): string {
  if (isKind(input)) {
    const { args, ...rest } = input;
    return keyOf(rest, withoutBodies) + contentOfParts(args);
  }
  const hasKinds = !Array.isArray(input) && Object.values(input).some(isKind);
  return hasKinds ? contentOfParts(input) : keyOf(input, withoutBodies);
}

const isKind = (part: unknown): part is KindValue =>
  typeof part === 'object' && part !== null && 'category' in part && 'args' in part;

/** The key of a record, such as the arguments of a kind, from the keys of its parts. */
function contentOfParts(input: object): string {
  const parts = Object.entries(input).map(([name, part]) => {
    const isShared = typeof part === 'object' && name !== 'body';
    return `${name}:${isShared ? contentOf(part) : keyOf({ [name]: part }, withoutBodies)}`;
  });
  return `(${parts.join()})`;
}

/** A body stays the same object until its declaration is affected by an edit. */
function withoutBodies(name: string, part: unknown): unknown {
  if (name === 'body' && typeof part === 'object' && part !== null) return { object: numberOf(part) };
  return withNonFiniteNumbers(name, part);
}

/** For `keyOf`, because JSON has no infinite numbers. */
export function withNonFiniteNumbers(_name: string, part: unknown): unknown {
  return typeof part === 'number' && !Number.isFinite(part) ? { number: String(part) } : part;
}

const numbers = new WeakMap<object, number>();
let nNumbers = 0;

/** Identifies an object in the inputs of a cache. */
export function numberOf(object: object): number {
  const number = numbers.get(object) ?? nNumbers++;
  numbers.set(object, number);
  return number;
}
