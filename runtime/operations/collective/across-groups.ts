/** Runs a collective `across` groups of ranks. Each group is a placed job, and the time is the slowest group's. */

import type { Catalog } from '../../api/descriptor.ts';
import { SLOWDOWN_METRIC } from '../../api/metrics.ts';
import type { NoteOrText } from '../../api/note.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { givenNotes, noteFields, textOfNote } from '../../base/notes/note.ts';
import { descriptorIn } from '../../bodies/kind-of-value.ts';
import { busyTimes, metricsOfRun } from '../../engines/all-reduce.ts';
import type { SizedJob } from '../../engines/fabric/job-state.ts';
import { PCIE_ASSUMED } from '../../networks/files/pcie.ts';
import { BORROWED_CABLES } from '../../networks/jobs/job-notes.ts';
import { ranksOfPlacement } from '../../networks/jobs/job-router.ts';
import { unfitListedGroups } from '../../networks/jobs/listed-groups.ts';
import { notesOnLateFaults } from '../late-faults.ts';
import { failed, type PointResult } from '../point-result.ts';
import { type Prepared, prepareKind } from '../prepare.ts';
import { concurrentGroups, type GroupResult } from './concurrent-groups.ts';
import { ALIKE } from './fastest-candidate.ts';
import {
  createFabricRunner,
  disconnection,
  type FabricRunner,
  linesOfSpec,
  reroutesOverAssumedLink,
  type Setup,
  withAllSwitches,
} from './on-fabric.ts';
import { TRIAL_SEEDS } from './plan-job.ts';
import { type CollectiveOptions, createCollectives, type Winner } from './prepare-collective.ts';
import { noteOnRoutes, routedBy } from './route-notes.ts';
import type { AllReduceRunner } from './run-all-reduce.ts';
import { withRanks, withSomeRanks } from './some-ranks.ts';

export const NO_SINGLE_SCHEDULE = {
  code: 'fabric/unsupported',
  message:
    'each group after `across` has its own schedule; to draw or export the messages of one, run it on `placed(topology, ranks)`',
};

type Lines = readonly AllReduceSpec[];

export const hasGroups = ({ across, beside = [] }: AllReduceSpec): boolean =>
  across !== undefined || beside.some((job) => job.across);

export function createGroupRunner(given: Catalog, options?: CollectiveOptions): AllReduceRunner {
  const catalog = withSomeRanks(given);
  const fabrics = createFabricRunner(catalog, createCollectives(catalog, { ...options, hasLinkBusy: true }));
  return (spec, onWinner) => {
    const byLine: Lines[] = [];
    for (const line of linesOfSpec(spec, catalog)) {
      const groups = linesOfGroups(catalog, line);
      if (!groups.ok) return groups;
      byLine.push(withCommonChoice(catalog, fabrics, groups.value));
    }
    const lines = byLine.flat();
    if (!spec.across) return fabrics.run({ ...spec, beside: lines.slice(1) }, onWinner);
    const setup = fabrics.setUp(lines);
    if (!setup.ok) return setup;
    try {
      return runGroups(catalog, spec, { ...setup.value, lines, nOwn: byLine[0].length }, onWinner);
    } catch (error) {
      return disconnection(error, setup.value);
    }
  };
}

function linesOfGroups(catalog: Catalog, { across, ...line }: AllReduceSpec): Prepared<Lines> {
  if (!across) return { ok: true, value: [line] };
  const whole = withAllSwitches(catalog, line.topology);
  const topology = prepareKind(catalog, 'topology', whole);
  if (!topology.ok) return topology;
  const unfit = unfitListedGroups(across, topology.value.descriptor.shape(topology.value.values));
  if (unfit) return failed(unfit);
  const sending = across.filter(({ length }) => length > 1);
  const groups = sending.length > 0 ? sending : across.slice(0, 1);
  return { ok: true, value: groups.map((ranks) => ({ ...line, topology: withRanks(whole, ranks, true) })) };
}

const slowestOf = (results: readonly GroupResult[]): GroupResult =>
  results.reduce((slowest, one) => ((one.metrics.time ?? 0) > (slowest.metrics.time ?? 0) ? one : slowest));

/**
 * Groups that each choose the fastest algorithm can take each other's links. Each candidate is then tried in all
 * groups at once. A library chooses without knowing of other groups.
 */
function withCommonChoice(catalog: Catalog, fabrics: FabricRunner, lines: Lines): Lines {
  const named = descriptorIn('algorithm', lines[0].algorithm, catalog);
  const apart = lines.length > 1 && named?.candidates && !named.hasLibraryCosts ? fabrics.setUp(lines) : undefined;
  if (!apart?.ok) return lines;
  const seeds = apart.value.routing?.descriptor.isRandom ? TRIAL_SEEDS : [0];
  const trialsOf = (setup: Setup) =>
    seeds.map((seed) => concurrentGroups(catalog, { ...setup, faults: [] }, setup.jobs.length, seed));
  if (!trialsOf(apart.value).some(({ sharesLinks }) => sharesLinks)) return lines;

  function timeOf(tried: Lines): number {
    try {
      const setup = fabrics.setUp(tried);
      if (!setup.ok) return Infinity;
      const runs = trialsOf(setup.value).map(({ run }) => run(true));
      return runs.reduce((sum, run) => sum + (run.ok ? (slowestOf(run.value).metrics.time ?? 0) : Infinity), 0);
    } catch {
      // As for one group, a candidate that cannot run is skipped.
      return Infinity;
    }
  }

  const offered = apart.value.jobs.flatMap(({ collective }) => collective.candidates);
  let best = { lines, time: timeOf(lines) };
  for (const { algorithm } of new Map(offered.map((one) => [one.algorithm.label, one])).values()) {
    const common = lines.map((line) => ({ ...line, algorithm }));
    const time = timeOf(common.slice(0, 1)) < ALIKE * best.time ? timeOf(common) : Infinity;
    if (time < ALIKE * best.time) best = { lines: common, time };
  }
  return best.lines;
}

interface GroupSetup extends Setup {
  readonly lines: Lines;
  readonly nOwn: number;
}

function runGroups(
  catalog: Catalog,
  spec: AllReduceSpec,
  setup: GroupSetup,
  onWinner?: (winner: Winner) => void,
): PointResult {
  const { jobs, routing, faults, lines, nOwn } = setup;
  const own = jobs.slice(0, nOwn);
  const [{ cables, fabric, collective, candidate, runnable }] = own;
  const { routed, run, timeWith } = concurrentGroups(catalog, setup, nOwn, spec.seed);
  const isChosen = collective.isChosen || lines[0].algorithm !== spec.algorithm;
  const chosen = [...new Set(own.map(({ candidate: one }) => one.label ?? one.algorithm.label))].join('; ');
  onWinner?.({
    ...candidate,
    label: chosen,
    isChosen,
    isClosedForm: false,
    collective,
    candidate,
    traced: () => failed(NO_SINGLE_SCHEDULE),
    timeWith,
    onFabric: { fabric, network: collective.network, cables, faults, jobs: routed, lines, nOwn },
  });
  const results = run();
  if (!results.ok) {
    const { code, message } = results.failure;
    return code === 'fabric/engine' ? failed({ code, message: `${message}; remove the \`fidelity\` line` }) : results;
  }
  const slowest = slowestOf(results.value);
  const time = slowest.metrics.time ?? 0;
  const busy = new Float64Array(cables.from.length);
  for (const { linkBusy } of results.value)
    for (const [link, seconds] of linkBusy?.().entries() ?? []) busy[link] += seconds;
  const largest = (name: string): number => Math.max(...results.value.map(({ metrics }) => metrics[name] ?? 0));
  const metrics = metricsOfRun({
    nRanks: Math.max(...own.map((job) => job.collective.network.shape.nRanks)),
    size: spec.size,
    collective: spec.collective ?? 'allReduce',
    imbalance: spec.imbalance ?? 1,
    time,
    bound: largest('timeLowerBound'),
    stepsPerPhase: largest('stepsPerPhase'),
    busy: busyTimes(busy),
  });
  const alone = spec.beside && concurrentGroups(catalog, { ...setup, jobs: own }, nOwn, spec.seed).run();
  const timeAlone = alone?.ok ? slowestOf(alone.value).metrics.time : null;
  return {
    ok: true,
    engine: slowest.engine,
    metrics: {
      ...slowest.metrics,
      ...metrics,
      ...(alone && { [SLOWDOWN_METRIC.name]: timeAlone ? time / timeAlone : null }),
    },
    ...noteFields(notesOfGroups(setup, results.value, routed, busy)),
    ...(isChosen && { chosen }),
    routes: routing
      ? routedBy(routing.descriptor.name, runnable.schedule)
      : noteOnRoutes(cables, () => own.flatMap(({ job }) => job.connections), runnable.schedule),
    linkBusy: () => busy,
  };
}

function notesOfGroups(
  { jobs, faults, nOwn }: GroupSetup,
  results: readonly GroupResult[],
  routed: readonly SizedJob[],
  busy: Float64Array,
): readonly NoteOrText[] {
  const [{ cables }] = jobs;
  const time = slowestOf(results).metrics.time ?? 0;
  const members = new Set(jobs.flatMap(({ job }) => ranksOfPlacement(job.placement)));
  const passesIdleRank = cables.to.some(
    (head, link) => busy[link] > 0 && head < cables.shape.nRanks && !members.has(head),
  );
  const notes = [
    ...results.flatMap(givenNotes).filter((note) => passesIdleRank || note !== BORROWED_CABLES),
    ...notesOnLateFaults(
      faults.map(({ after }) => after),
      time,
    ),
    ...(routed.slice(0, nOwn).some((job) => reroutesOverAssumedLink(job, cables, faults, time)) ? [PCIE_ASSUMED] : []),
  ];
  return [...new Map(notes.map((note) => [textOfNote(note), note])).values()];
}
