/** Checks the topologies whose bodies take too long for a key press. */
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { KindValue } from '../../runtime/api/expr.ts';
import type { Finding } from '../../runtime/api/issue.ts';
import { descriptorOf } from '../../runtime/bodies/kind-of-value.ts';
import { bodiesIn } from '../../runtime/bodies/watch/measures-in.ts';
import * as ast from '../generated/ast.ts';
import { spotInBody } from '../semantics/bodies/spot-in-body.ts';
import { constantOf } from '../semantics/context.ts';
import type { ElaboratedFile } from '../semantics/elaborate-file.ts';
import { simpleError } from '../semantics/issues.ts';
import { DEFERRED, findingsOf, isDeferredTopology } from '../semantics/values/kind-findings.ts';
import { hasValidArguments, innerKinds } from '../semantics/values/valid-kind.ts';
import { atPoints } from './at-points.ts';
import { type BackgroundCheck, contentKey, portable } from './background-checks.ts';
import type { PortableWork } from './portable-work.ts';

export const checkSlowTopologies: BackgroundCheck = function* (file, catalog) {
  const seen = new Set<string>();
  for (const [node, outermost] of topologiesOf(file, catalog)) {
    yield;
    const topologies = outermost ? [outermost] : [];
    for (const topology of topologies) {
      const key = isDeferredTopology(topology, catalog) && contentKey('topology', topology);
      if (!key || seen.has(key)) continue;
      seen.add(key);
      topologies.push(...innerKinds(topology.args));
      yield portable({
        key,
        operation: node,
        work: TOPOLOGY,
        input: topology,
        catalog,
        issuesOf: (findings) =>
          findings.map(({ code, message, hint, severity = 'error', ...place }) => ({
            ...simpleError(code, message, hint),
            severity,
            spot: spotInBody(topology, place, file) ?? { node, property: 'name' },
            among: `\`${topology.label}\``,
          })),
      });
    }
  }
};

/** Elaborated declarations and plans whose topologies are all quick, so that an edit elsewhere does not run them again. */
const quick = new WeakSet<object>();

/** The topologies that are left to the background, and `undefined` for each of the others. */
function* topologiesOf(
  { model, declarations, experiments }: ElaboratedFile,
  catalog: Catalog,
): Generator<[ast.Declaration, KindValue | undefined]> {
  function* deferred(
    node: ast.Declaration,
    owner: object,
    values: Iterable<KindValue>,
  ): Generator<[ast.Declaration, KindValue | undefined]> {
    let isQuick = true;
    for (const value of values) {
      const isDeferred = isDeferredTopology(value, catalog);
      isQuick &&= !isDeferred;
      yield [node, isDeferred ? value : undefined];
    }
    if (isQuick) quick.add(owner);
  }
  for (const node of model.declarations) {
    const found = ast.isKindDeclaration(node) && node.category === 'topology' && declarations.get(node);
    if (!found || found === 'open' || quick.has(found)) continue;
    const value = constantOf(found.expr);
    if (value) yield* deferred(node, found, [value as KindValue]);
  }
  for (const { node, plan } of experiments) {
    const { topology } = plan.run;
    if (!topology || quick.has(plan)) continue;
    const hasBody = [...bodiesIn(plan).keys()].some(({ category }) => category === 'topology');
    yield* deferred(node, plan, hasBody ? atPoints(plan, ({ kind }) => kind(topology)) : []);
  }
}

export const TOPOLOGY: PortableWork<KindValue, readonly Finding[]> = {
  name: 'topology',
  *run(topology, catalog) {
    const descriptor = descriptorOf(topology, catalog);
    if (!descriptor || !hasValidArguments(descriptor, topology.args, catalog)) return [];
    yield;
    return findingsOf(descriptor, topology.args, catalog).filter((finding) => finding !== DEFERRED);
  },
};
