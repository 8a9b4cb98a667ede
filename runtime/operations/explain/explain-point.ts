/**
 * Explains the time of a collective by repeating its run with one change at a time.
 *
 * Its own run counts as one simulation, including any selection among algorithms. If changing all used cables has an
 * effect below 5 %, their subsets are skipped.
 */

import type { Catalog } from '../../api/descriptor.ts';
import {
  causesOf,
  type Explanation,
  type ExplanationProgress,
  isCableChange,
  MAX_SIMULATIONS,
  type RivalSet,
} from '../../api/explanation.ts';
import type { NetworkPlot } from '../../api/network-picture.ts';
import type { ExplanationDetails, TopologyLines } from '../../api/point-details.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { descriptorIn } from '../../bodies/kind-of-value.ts';
import { withDelegate } from '../../bodies/with-delegate.ts';
import { withRealSwitches } from '../../bodies/with-real-switches.ts';
import { networkPlot } from '../../charts/network/network-plot.ts';
import { vertexNames } from '../../networks/routing/fabric-of.ts';
import type { Winner } from '../collective/prepare-collective.ts';
import { createAllReduceRunner } from '../collective/run-all-reduce.ts';
import { withIdleRanks } from '../network/idle-ranks.ts';
import { MAX_RECORDED_LINKS, recordedNetwork } from '../network/recorded-network.ts';
import type { Prepared } from '../prepare.ts';
import { describeCable } from './cables.ts';
import { clusterBaseline } from './cluster-baseline.ts';
import { linkSources } from './link-sources.ts';
import { simulatedBaseline } from './simulated-baseline.ts';
import { type Baseline, runTrials } from './trials.ts';

/** For larger clusters with a closed form, no schedule is built to count the traffic. */
const MAX_LISTED_RANKS = 256;

export interface ExplainOptions {
  readonly lines?: TopologyLines;
  /** Whether to lay out the network, which can take seconds. */
  readonly isDrawn?: boolean;
  /** Replaces the usual changes. */
  readonly rivalSets?: readonly RivalSet[];
  onProgress?(progress: ExplanationProgress): void;
}

export function explainPoint(
  catalog: Catalog,
  given: AllReduceSpec,
  { lines = {}, isDrawn, rivalSets, onProgress }: ExplainOptions = {},
): Prepared<ExplanationDetails> {
  onProgress?.({ done: 0, total: MAX_SIMULATIONS });
  const spec = withRealSwitches(withDelegate(given, catalog), catalog);
  const baseline = runBaseline(catalog, spec);
  if (!baseline.ok) return baseline;
  const { result, topology, network, use, levels, trialOf, nSteps, nOtherRanks = 0 } = baseline.value;
  const trials = rivalSets?.flatMap((set) => trialOf?.({ ...set, selection: 'rival' }) ?? []) ?? baseline.value.trials;
  const time = result.metrics.time ?? 0;
  const { changes, untried, nSimulations } = runTrials(trials, time, onProgress);
  const context = { network, use, nameOf: vertexNames(topology), sourceOf: linkSources(topology, network, lines) };
  const cables = baseline.value.cables.map((links, cable) => describeCable(links, levels[cable], context));
  const limiting = causesOf(changes).find(isCableChange)?.cables ?? [];
  const idle = cables
    .flatMap(({ links }) => links)
    .flatMap(({ from, to, idleLanes }) => Array.from({ length: idleLanes ?? 0 }, () => ({ from, to })));
  const isFitted = (['algorithm', 'engine'] as const).some(
    (category) => descriptorIn(category, spec[category], catalog)?.hasLibraryCosts,
  );
  const explanation: Explanation = {
    algorithm: result.chosen ?? given.algorithm.label,
    topology: spec.topology.label,
    engine: result.engine ?? spec.engine.label,
    size: spec.size,
    time,
    lowerBound: result.metrics.timeLowerBound ?? null,
    changes,
    untried: [...baseline.value.untried, ...(isFitted ? [{ reason: 'fittedCosts' } as const] : []), ...untried],
    limitingLinks: limiting
      .flatMap((cable) => cables[cable].links.filter(({ utilization }) => utilization !== 0))
      .sort((a, b) => (b.utilization ?? 0) - (a.utilization ?? 0)),
    idleLinks: use.utilization ? idle : null,
    ...(nOtherRanks > 0 && { nOtherRanks }),
    nSteps,
    nSimulations,
    cables,
  };
  const drawn = isDrawn && drawnNetwork(baseline.value, time);
  return {
    ok: true,
    value: { kind: 'explanation', explanation, ...(drawn && { network: withIdleRanks(drawn, spec, catalog) }) },
  };
}

function runBaseline(catalog: Catalog, spec: AllReduceSpec): Prepared<Baseline> {
  const run = createAllReduceRunner(catalog, { hasLinkBusy: true, maxListedRanks: MAX_LISTED_RANKS });
  const winners: Winner[] = [];
  // `isPart` omits the further simulations from which the notes of a result come.
  const result = run({ ...spec, isPart: true }, (winner) => winners.push(winner));
  if (!result.ok) return result;
  const winner = winners.at(0);
  return winner && !winner.isClosedForm
    ? simulatedBaseline(catalog, spec, winner, result)
    : clusterBaseline(catalog, spec, winner, result);
}

function drawnNetwork({ topology, network, use }: Baseline, time: number): NetworkPlot | undefined {
  if (!use.utilization || network.shape.nLinks > MAX_RECORDED_LINKS) return undefined;
  // With link faults, the utilization does not follow from the bytes.
  const atFullSpeed = use.utilization.map((share, link) => share * time * network.bandwidth[link]);
  const recorded = recordedNetwork(network, atFullSpeed, time, topology);
  return networkPlot({ ...recorded, title: '' }, recorded.utilization);
}
