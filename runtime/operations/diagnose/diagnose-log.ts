/**
 * Diagnoses a whole log for the command line and the editor. What its lines say comes first; then the times of each run
 * are compared with the machine that the user has described, or with those that the log allows.
 */
import type { CauseDescriptor, LogFacts } from '../../api/cause.ts';
import type { Measured } from '../../collectives/schedule/collectives.ts';
import { oneRankFindings } from '../../nccl/diagnosis/before-times.ts';
import type { Curve } from '../../nccl/diagnosis/curve.ts';
import { type Answer, diagnoseAmong } from '../../nccl/diagnosis/diagnose-among.ts';
import type { Diagnosis, Findings } from '../../nccl/diagnosis/diagnosis.ts';
import { troubleFindings, withHang } from '../../nccl/diagnosis/stopped-runs.ts';
import { linesOf } from '../../nccl/facts/log-line.ts';
import { factsOf } from '../../nccl/facts/read-facts.ts';
import { nStartsIn } from '../../nccl/facts/read-progress.ts';
import { hasTables } from '../../nccl/logs/read-nccl-log.ts';
import { type NcclMachine, nRanksOf, type Transport } from '../../nccl/model/machine.ts';
import { candidatesOf, causesOf, type Setting } from './candidates.ts';
import { DiagnosisError, MissingMachineError } from './described-machine.ts';
import { type Log, type LogRun, type RunOptions, refuseUnnamedRates, runsIn } from './log-runs.ts';
import { bareRun, completed, withoutMachine, withoutRuns } from './without-machine.ts';

export interface LogOptions extends RunOptions {
  readonly transport?: Transport;
}

/**
 * Only `log` and `diagnosis` are present for a log without a table, and `topology` and `machine` only if one is known.
 */
export interface DiagnosedRun {
  readonly log: string;
  /** Line at which the run begins, from 1. */
  readonly line?: number;
  readonly collective?: Measured;
  readonly ranks?: number;
  readonly topology?: string;
  readonly machine?: NcclMachine;
  /** Whether the topology follows from the names of the GPUs. */
  readonly isGuessed?: boolean;
  readonly diagnosis: Diagnosis;
}

/** At least one run. @throws DiagnosisError */
export async function diagnoseLog(
  log: Log,
  setting: Setting,
  options: LogOptions = {},
): Promise<readonly DiagnosedRun[]> {
  const causes = causesOf(setting);
  const whole = factsOf(setting.about === undefined ? log.text : `${setting.about}\n${log.text}`);
  let runs: readonly LogRun[];
  try {
    runs = runsIn(log, options, whole, setting.given && nRanksOf(setting.given.machine));
  } catch (error) {
    const found = error instanceof DiagnosisError && withoutRuns(log, whole, causes, options);
    if ((!found || found.verdict === 'unmeasured') && !hasTables(log.text)) refuseUnnamedRates(log);
    if (found) return [{ log: log.name, diagnosis: found }];
    throw error;
  }
  // Each of several runs has read only its own lines.
  const nStarts = runs.length === 1 ? runs[0].trouble.progress.nStarts : nStartsIn(linesOf(log.text));
  const single = runs.filter((run) => nStarts > 1 || ranAlone(run));
  // Processes that ran alone have one answer.
  const shown = runs.filter((run) => !single.slice(1).includes(run));
  const first: (DiagnosedRun & { readonly curve?: Curve })[] = [];
  const answer = (run: LogRun, sound: readonly Curve[]) =>
    diagnoseRun(log.name, run, {
      ...setting,
      ...options,
      causes,
      sound,
      nAlone: single.includes(run) ? Math.max(nStarts, single.length) : 0,
      isOnly: shown.length === 1,
    });
  for (const run of shown) first.push(await answer(run, []));
  const answers: DiagnosedRun[] = [];
  for (const [i, one] of first.entries()) {
    // Runs of the same collective may be from before and after a change.
    const sound = first.flatMap(({ curve, collective, ranks, diagnosis }) =>
      curve &&
      diagnosis.verdict === 'asExpected' &&
      collective !== one.collective &&
      ranks === one.ranks &&
      !isOneWay(curve)
        ? [curve]
        : [],
    );
    const isOpen = ['slow', 'open'].includes(one.diagnosis.verdict) && sound.length > 0;
    const { curve: _, ...diagnosed } = isOpen ? await answer(shown[i], sound) : one;
    answers.push(diagnosed);
  }
  return answers;
}

/** Paths through a processor can be sound in one direction, and slow in both at once. */
const isOneWay = ({ collective, machine }: Curve): boolean =>
  machine.fabric === 'pcie' && (collective === 'broadcast' || collective === 'reduce');

/** Whether the benchmark measures several groups of its ranks at once. */
const isSplit = ({ settings }: LogFacts): boolean =>
  Object.keys(settings).some((name) => name.startsWith('NCCL_TESTS_SPLIT'));

/** Whether it has one rank, or only those of one of several processes. */
const ranAlone = ({ nRanks, facts }: LogRun): boolean =>
  nRanks === 1 || ((facts.nProcesses ?? 1) > 1 && nRanks === facts.perProcess && !isSplit(facts));

const WHICH_MACHINE = "Which machine was this measured on? Name it, for example `--on 'h100(nodes: 2)'`";
const TRANSPORTS = { rdma: 'rdma', efa: 'efa', throughHost: 'host', socket: 'rdma' } as const;

type RunSetting = Setting &
  LogOptions & {
    readonly causes: readonly CauseDescriptor[];
    readonly sound: readonly Curve[];
    /** Processes that each ran alone, if this run is one of them. */
    readonly nAlone: number;
    /** Whether the log has no other run. */
    readonly isOnly: boolean;
  };

async function diagnoseRun(
  log: string,
  run: LogRun,
  setting: RunSetting,
): Promise<DiagnosedRun & { readonly curve?: Curve }> {
  const { line, collective, nRanks: ranks, points, facts, trouble } = run;
  const { causes, sound, given } = setting;
  const head = { log, line, collective, ranks };
  const bare = bareRun(facts, trouble, run);
  const before =
    troubleFindings(trouble, bare) ?? (setting.nAlone > 0 ? oneRankFindings(bare, setting.nAlone) : undefined);
  const alone = (findings: Findings): DiagnosedRun => ({
    ...head,
    diagnosis: completed(findings, facts, trouble, bare.nodes > 1),
  });
  if (before?.verdict === 'unmeasured') return alone(before);
  let answer: Answer;
  const assumed = [
    ...(run.isNamed || setting.of ? [] : ['the collective, which you can set with `--of`']),
    ...(run.hasUnnamedRates ? ['algorithm bandwidths; for bus bandwidths, name the column `busbw`'] : []),
    ...(run.areRanksGuessed ? [`${ranks} ranks`] : []),
    ...(trouble.progress.lastRank >= ranks && !isSplit(facts)
      ? [
          `${ranks} ranks, as the ratio of bus to algorithm bandwidth implies, although the log lists rank ${trouble.progress.lastRank}`,
        ]
      : []),
  ];
  try {
    const found = await candidatesOf(run, setting);
    // TCP is a fault where the NICs can do more.
    const transport = setting.transport ?? (facts.network && TRANSPORTS[facts.network.value]);
    const isTcpx = facts.network?.value === 'throughHost';
    const measured = { collective, points, perProcess: facts.perProcess, isTcpx };
    answer = diagnoseAmong(found.candidates, measured, { ...run, causes, sound, transport, isGuessed: !given });
    assumed.push(...found.assumed, ...answer.assumed);
  } catch (error) {
    if (!(error instanceof DiagnosisError)) throw error;
    const question = `${WHICH_MACHINE}: ${error.message}.`;
    const findings =
      before ?? (error instanceof MissingMachineError ? withoutMachine(bare, trouble, causes, question) : undefined);
    if (findings) return alone(findings);
    if (error instanceof MissingMachineError && !setting.isOnly)
      return alone({ verdict: 'open', sentence: 'The machine is unknown.', question, rows: [], suspects: [] });
    throw error instanceof MissingMachineError ? error : new DiagnosisError(`\`${log}\`: ${error.message}`);
  }
  const { curve, candidate, findings } = answer;
  const { rows, error } = findings;
  const hasNodes = curve.machine.nodes > 1 || bare.nodes > 1;
  const diagnosis = completed(
    before ? { ...before, error, rows } : withHang(findings, bare, trouble),
    facts,
    trouble,
    hasNodes,
    before ? [] : assumed,
  );
  return { ...head, topology: candidate.topology, machine: curve.machine, isGuessed: !given, diagnosis, curve };
}
