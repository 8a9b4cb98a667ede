/** Extends `sampledTraffic` with the transfer count of algorithms that are written in the language. */
import type { Body } from '../../../runtime/api/body.ts';
import type { Expr, KindValue } from '../../../runtime/api/expr.ts';
import type { Scope } from '../../../runtime/base/expr/evaluate.ts';
import { createLruCache, type LruCache } from '../../../runtime/base/numbers/lru-cache.ts';
import { sampleAlgorithm } from '../../../runtime/bodies/sample-algorithm.ts';
import { keyOf } from '../values/key-of.ts';
import { evaluateShared } from '../values/shared-kinds.ts';
import { validKind } from '../values/valid-kind.ts';
import { assumedTraffic, sampledTraffic, UNCONTENDED } from './sampled-traffic.ts';
import { writtenAlgorithm } from './written-algorithm.ts';

/** Schedules with more transfers are not built to sample their contention. */
const MOST_BUILT = 400_000;
const MOST_CACHED = 200;
const counts = new WeakMap<Body, LruCache<number | undefined>>();

export const hasBody = (algorithm: Expr, scope: Scope): boolean =>
  (evaluateShared(algorithm, scope) as KindValue).body !== undefined;

export const countedTraffic: typeof sampledTraffic = (...pair) => {
  const nTransfers = countFromBody(...pair);
  if (nTransfers === undefined) return sampledTraffic(...pair);
  const traffic = nTransfers > MOST_BUILT ? (assumedTraffic(...pair) ?? UNCONTENDED) : sampledTraffic(...pair);
  return { nTransfers, ...traffic };
};

function countFromBody(
  ...[topology, algorithm, scope, catalog]: Parameters<typeof sampledTraffic>
): number | undefined {
  const kind = evaluateShared(algorithm, scope) as KindValue;
  const { body, args } = kind;
  if (!body) return undefined;
  const network = evaluateShared(topology, scope) as KindValue;
  const cache = counts.get(body) ?? createLruCache<number | undefined>(MOST_CACHED, () => 1);
  counts.set(body, cache);
  return cache.get(keyOf([network, args]), () => {
    const on = validKind('topology', network, catalog);
    const used = validKind('algorithm', kind, catalog);
    return on && used && sampleAlgorithm(writtenAlgorithm(body, used.values, on)).transfers?.count;
  });
}
