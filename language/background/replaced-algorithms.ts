/**
 * Warns of training runs whose algorithm cannot send their messages, so that another one runs in its place: among the
 * few workers of a round, or for messages that cannot be added up.
 */

import type { AlgorithmDescriptor, BoundKind, Catalog } from '../../runtime/api/descriptor.ts';
import type { KindValue } from '../../runtime/api/expr.ts';
import type { Finding } from '../../runtime/api/issue.ts';
import type { Network } from '../../runtime/api/network.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { partOf } from '../../runtime/collectives/schedule/collective-schedule.ts';
import { unfitConcatenation } from '../../runtime/collectives/schedule/concatenated.ts';
import { participantsOf } from '../../runtime/collectives/schedule/participants.ts';
import { placedNetwork } from '../../runtime/networks/jobs/placed-network.ts';
import { nTakingPart, sentBy } from '../../runtime/training/clock/sent-by.ts';
import { workersOf } from '../../runtime/training/methods/check-fit.ts';
import * as ast from '../generated/ast.ts';
import { keyOf } from '../queries/keys.ts';
import { perContent } from '../queries/per-content.ts';
import { simpleError } from '../semantics/issues.ts';
import { validKind } from '../semantics/values/valid-kind.ts';
import { atPoints, type Listing } from './at-points.ts';
import { type BackgroundCheck, portable } from './background-checks.ts';
import { smallNetwork, validShape } from './pairs.ts';
import type { PortableWork } from './portable-work.ts';

/** What an algorithm has to do at a point. */
interface Task {
  readonly topology: KindValue;
  readonly algorithm: KindValue;
  /** Number of workers in a round. */
  readonly nSenders: number;
  /** B, of the message of a worker if it cannot be added up; `null` if it can. */
  readonly gathered: number | null;
}

export const checkReplacedAlgorithms: BackgroundCheck = function* ({ experiments }, catalog) {
  for (const { node, plan } of experiments) {
    const operation = node.statements.find(ast.isTrain);
    const spot = operation?.algorithm && { node: operation.algorithm };
    if (!spot) continue;
    for (const { key, ...task } of yield* tasksIn(plan, catalog)) {
      const among = `\`${task.algorithm.label}\` on \`${task.topology.label}\``;
      yield portable({
        key,
        operation,
        work: REPLACEMENT,
        input: task,
        catalog,
        issuesOf: (found) =>
          found ? [{ ...simpleError(found.code, found.message, found.hint), severity: 'warning', spot, among }] : [],
      });
    }
  }
};

export const REPLACEMENT: PortableWork<Task, Finding | undefined> = {
  name: 'replacement',
  *run(task, catalog) {
    yield;
    return replacementOf(task, catalog);
  },
};

/** Without duplicates, and without the points at which all workers send what can be added up. */
function* tasksIn(experiment: Experiment, catalog: Catalog): Listing<Task & { readonly key: string }> {
  const { run } = experiment;
  if (!isOperation('train', run)) return [];
  const { topology, algorithm, workers: team } = run;
  if (!topology || !algorithm) return [];
  const all = atPoints(experiment, ({ kind }): Task | undefined => {
    const shape = validShape(kind(topology), catalog);
    if (!shape) return undefined;
    const trained = { optimizer: kind(run.optimizer), problem: kind(run.problem), team: team ? kind(team) : undefined };
    const inputs = [...Object.values(trained), shape.nRanks];
    const senders = knownSenders(
      catalog,
      inputs,
      () => sendersOf(trained, shape.nRanks, catalog),
      trained.optimizer.body,
    );
    return senders && { topology: kind(topology), algorithm: kind(algorithm), ...senders };
  });
  const found = new Map<string, Task>();
  for (const task of all) {
    yield;
    if (task) found.set(`replacement ${keyOf(task)}`, task);
  }
  return [...found].map(([key, task]) => ({ ...task, key }));
}

type Senders = Pick<Task, 'nSenders' | 'gathered'>;

/** Most points differ in something else, such as the speed of the network. */
const knownSenders = perContent<Senders | undefined>('senders');

/** `undefined` if all workers send what can be added up, or if a kind is invalid. */
function sendersOf(
  kinds: { readonly optimizer: KindValue; readonly problem: KindValue; readonly team?: KindValue },
  nRanks: number,
  catalog: Catalog,
): Senders | undefined {
  const optimizer = validKind('optimizer', kinds.optimizer, catalog);
  const problem = validKind('problem', kinds.problem, catalog);
  const named = kinds.team && validKind('workers', kinds.team, catalog);
  if (!optimizer || !problem || (kinds.team && !named)) return undefined;
  const { participation, gatheredShare } = optimizer.descriptor.facts(optimizer.values);
  const [{ later = [], ...first }] = sentBy({ problem, optimizer, workers: workersOf({ optimizer, workers: named }) });
  const sending = [first, ...later.map((stage) => stage.sending)].find(({ isGathered }) => isGathered);
  const gathered = sending?.size ?? (gatheredShare ? first.size / nRanks : null);
  const nSenders = nTakingPart(nRanks, participation);
  return gathered === null && nSenders === nRanks ? undefined : { nSenders, gathered };
}

/** Errors of the values of a kind, and algorithms that do not fit the whole network, are reported by other checks. */
function replacementOf({ topology, algorithm, nSenders, gathered }: Task, catalog: Catalog): Finding | undefined {
  const kind = validKind('algorithm', algorithm, catalog);
  const shape = validShape(topology, catalog);
  if (!kind || !shape || kind.descriptor.requires(shape, kind.values).length > 0) return undefined;
  const other = catalog.kinds.find((one) => one.category === 'algorithm' && one.gathersForOthers)?.name;
  const replaced = (what: string, why: string, hint: string): Finding => ({
    code: 'algorithm/replaced',
    message: `\`${kind.label}\` cannot ${what}, so \`${other}\` runs instead: ${why}`,
    hint,
  });
  const isWhole = nSenders === shape.nRanks;
  const { unfit, nOthers, ranksWith } = participantsOf(kind, shape, nSenders);
  if (unfit && !isWhole) {
    const hint = unfit.addArgument && unfit.hint ? unfit.hint : `write \`${other}\``;
    return replaced(`run among the ${nSenders} workers of a round`, unfit.message, hint);
  }
  const { servers, candidates, buildInHalves, gathersForOthers } = kind.descriptor;
  if (gathered === null || servers || candidates || buildInHalves || gathersForOthers) return undefined;
  const whole = smallNetwork(topology, catalog);
  if (!whole) return undefined;
  const network = isWhole ? whole : placedNetwork(whole, ranksWith(new Array<number>(nOthers).keys()));
  const why = unfitGathering(kind, network, nSenders * gathered);
  return why === undefined ? undefined : replaced('all-gather messages that are not summed', why, `write \`${other}\``);
}

function unfitGathering(
  { descriptor, values }: BoundKind<AlgorithmDescriptor>,
  network: Network,
  size: number,
): string | undefined {
  try {
    const allReduce = descriptor.build(network, descriptor.forMessage?.(values, size, network) ?? values);
    return 'code' in partOf(allReduce, 'allGather', descriptor.name) ? unfitConcatenation(allReduce) : undefined;
  } catch {
    // The run reports an algorithm that cannot be built.
    return undefined;
  }
}
