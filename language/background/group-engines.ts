/** Marks an engine that simulates one job at a time, if the groups after `across` share a link. */

import type { Collective, ListedGroups } from '../../runtime/api/collective.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { KindValue } from '../../runtime/api/expr.ts';
import type { Finding } from '../../runtime/api/issue.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import { collectiveAt } from '../../runtime/base/expr/collective-at.ts';
import { withDelegate } from '../../runtime/bodies/with-delegate.ts';
import { unfitEngine } from '../../runtime/collectives/schedule/fabric-limits.ts';
import { linkSharing } from '../../runtime/collectives/schedule/link-sharing.ts';
import { unfitListedGroups } from '../../runtime/networks/jobs/listed-groups.ts';
import { withAllSwitches } from '../../runtime/networks/routing/fabric-of.ts';
import * as ast from '../generated/ast.ts';
import { keyOf } from '../queries/keys.ts';
import { simpleError } from '../semantics/issues.ts';
import { settingIn } from '../semantics/lines/setting-in.ts';
import { validKind } from '../semantics/values/valid-kind.ts';
import { atPoints } from './at-points.ts';
import { type BackgroundCheck, portable } from './background-checks.ts';
import type { PortableWork } from './portable-work.ts';

/** Larger networks are left to the run, because the schedules of all groups are built. */
const MAX_RANKS = 256;

interface Task {
  readonly topology: KindValue;
  readonly algorithm: KindValue;
  readonly routes: KindValue | null;
  readonly engine: string;
  readonly collective: Collective;
  readonly groups: ListedGroups;
}

export const checkGroupEngines: BackgroundCheck = function* ({ experiments }, catalog) {
  for (const { node, plan } of experiments) {
    const { run } = plan;
    const operation = node.statements.find(ast.isAllReduce);
    const named = settingIn(node, 'fidelity')?.value;
    // With `beside`, such an engine is an error already.
    if (!operation || !named || !isOperation('allreduce', run) || !run.across || run.beside) continue;
    const { across } = run;
    const tasks = atPoints(
      plan,
      ({ kind, value }): Task => ({
        topology: kind(run.topology),
        algorithm: kind(run.algorithm),
        routes: run.routes ? kind(run.routes) : null,
        engine: kind(run.engine).kind,
        collective: collectiveAt(run, value) ?? 'allReduce',
        groups: value(across) as ListedGroups,
      }),
    );
    for (const [key, task] of new Map(Array.from(tasks, (one) => [`group engine ${keyOf(one)}`, one]))) {
      const among = `\`${task.algorithm.label}\` on \`${task.topology.label}\``;
      yield portable({
        key,
        operation,
        work: GROUP_ENGINE,
        input: task,
        catalog,
        issuesOf(found) {
          if (!found) return [];
          const { code, message, hint, severity = 'error' } = found;
          return [{ ...simpleError(code, message, hint), severity, spot: { node: named }, among }];
        },
      });
    }
  }
};

export const GROUP_ENGINE: PortableWork<Task, Finding | undefined> = { name: 'group engine', run: unfitForGroups };

function* unfitForGroups(task: Task, catalog: Catalog): Generator<void, Finding | undefined, void> {
  const engine = catalog.find('engine', task.engine);
  const unfit = engine && unfitEngine(engine, { hasFaults: false, hasNeighbors: true }, catalog);
  const named = unfit && validKind('topology', task.topology, catalog);
  const algorithm = validKind('algorithm', withDelegate(task, catalog).algorithm, catalog);
  if (!unfit || !named || !algorithm) return undefined;
  const topology = withAllSwitches(named);
  const shape = topology.descriptor.shape(topology.values);
  if (shape.nRanks > MAX_RANKS || unfitListedGroups(task.groups, shape)) return undefined;
  const routing = task.routes ? validKind('routing', task.routes, catalog) : undefined;
  const sharing = yield* linkSharing({ topology, algorithm, routing, collective: task.collective }, task.groups);
  if (sharing === 'certain') return { ...unfit, message: `the groups share links, and ${unfit.message}` };
  return sharing && { ...unfit, severity: 'warning', message: `the groups probably share links, and ${unfit.message}` };
}
