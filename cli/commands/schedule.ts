/** `syncline schedule`: prints the transfers of an algorithm on a network by step, and its trees. */

import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { count } from '../../driver/count.ts';
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { plainText } from '../../driver/plain-text.ts';
import { infoOf } from '../../runtime/api/collective.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { Network } from '../../runtime/api/network.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { PointFileFormat } from '../../runtime/api/point-details.ts';
import type { AllReduceSpec } from '../../runtime/api/run.ts';
import type { Schedule } from '../../runtime/api/schedule.ts';
import { withDelegate } from '../../runtime/bodies/with-delegate.ts';
import { EXECUTION_RULES } from '../../runtime/collectives/schedule/execution-rules.ts';
import { lostPaths } from '../../runtime/collectives/schedule/lost-paths.ts';
import { traceEvents } from '../../runtime/engines/chrome-trace.ts';
import { withSlashes } from '../../runtime/host/with-slashes.ts';
import { fabricOf, hasLayers } from '../../runtime/networks/routing/fabric-of.ts';
import { byLinksOf, formsOf } from '../../runtime/operations/collective/network-forms.ts';
import { pointFile } from '../../runtime/operations/collective/point-file.ts';
import { pointMessages } from '../../runtime/operations/collective/point-messages.ts';
import { pointSchedule } from '../../runtime/operations/collective/point-schedule.ts';
import { createExpansion } from '../../runtime/operations/expand.ts';
import { type Prepared, prepareKind, prepareNetwork, prepareSchedule } from '../../runtime/operations/prepare.ts';
import { drawTrees } from '../print/draw-trees.ts';
import { formatStep, stepsAsCsv, stepsAsJson } from '../print/format-steps.ts';
import { stepsOf } from '../print/schedule-steps.ts';
import { writeAll } from '../results/write-all.ts';

export interface ScheduleOptions {
  /** The network, written as in a file. */
  readonly on: string;
  /** A file whose declarations can be used. */
  readonly file?: string;
  readonly show: 'all' | 'steps' | 'trees';
  readonly chunk?: number;
  readonly format: 'text' | 'json' | 'csv' | PointFileFormat;
  /** The word of its line in a file; `allreduce` if absent. */
  readonly collective?: string;
  /** Size of the message that is traced, or for which a program is planned, with its unit. */
  readonly size?: string;
}

/** @throws UsageError if algorithm or network are invalid, or do not fit each other. */
export async function schedule(
  algorithm: string,
  options: ScheduleOptions,
  environment: Environment,
): Promise<ExitCode> {
  const spec = withDelegate(await readSpec(algorithm, options, environment), environment.catalog);
  if (options.format === 'pytorch') return writeProgram(spec, options, environment);
  const { network, schedule: found } = shownOf(spec, environment.catalog);
  const { chunk, show, format } = options;
  // Lists show the chunks of a written all-to-all as `source * n + destination`.
  const built = format === 'trace' || format === 'msccl' ? found : (found.byPairs ?? found);
  if (chunk !== undefined && chunk >= built.nChunks) {
    throw new UsageError(`expected a chunk in 0 .. ${built.nChunks - 1}, found ${chunk}`);
  }
  if (show === 'trees' && spec.collective) throw new UsageError('`--show trees` is for all-reduces');
  const title = `${spec.algorithm.label} on ${spec.topology.label}`;
  const { stdout } = environment;
  if (options.size !== undefined && format !== 'trace')
    throw new UsageError('`--size` is for `--format trace` and `--format pytorch`');
  if (format !== 'text' && format !== 'json' && format !== 'csv') {
    if (chunk !== undefined) throw new UsageError(`\`--format ${format}\` writes all chunks; remove \`--chunk\``);
    const topology = readyOf(prepareKind(environment.catalog, 'topology', spec.topology));
    // Link faults, placements and routings only act in a run.
    if (format === 'trace' && hasLayers(fabricOf(topology))) {
      await writeAll(traceEvents(readyOf(pointMessages(environment.catalog, spec)), title), stdout);
      return 0;
    }
    const written = readyOf(
      pointFile(
        {
          title,
          algorithm: spec.algorithm.label,
          network,
          schedule: built,
          size: spec.size * (built.bufferFactor ?? 1),
        },
        format,
        spec.collective,
      ),
    );
    if (format !== 'trace' && format !== 'svg') warnOfLostPaths(network, built, environment);
    await writeAll(written, stdout);
    return 0;
  }
  const steps = stepsOf(built, chunk, network);
  if (format === 'json') {
    const { nRanks, nSwitches = 0, nChunks, nSteps, stepsPerPhase, lockstep = false } = built;
    const about = { title, nRanks, nSwitches, nChunks, nSteps, stepsPerPhase, lockstep, rules: EXECUTION_RULES };
    await writeAll(stepsAsJson(about, steps), stdout);
  } else if (format === 'csv') {
    await writeAll(stepsAsCsv(steps), stdout);
  } else {
    stdout.write(`${plainText(title)}: ${summary(network, built)}\n`);
    if (show !== 'trees') await writeAll(['\n', ...steps.map(formatStep)], stdout);
    if (show !== 'steps' && !spec.collective) stdout.write(`\n${drawTrees(steps, built, chunk)}`);
  }
  return 0;
}

function shownOf(spec: AllReduceSpec, catalog: Catalog): { readonly network: Network; readonly schedule: Schedule } {
  const { topology, algorithm, collective } = spec;
  // An algorithm that selects among others has no all-to-all and no sends of its own.
  if (collective && infoOf(collective).madeBy && catalog.find('algorithm', algorithm.kind)?.candidates)
    return readyOf(pointSchedule(catalog, spec));
  const whole = readyOf(prepareNetwork(catalog, topology));
  if (whole.placement) return readyOf(pointSchedule(catalog, spec));
  const [network] = formsOf(whole, byLinksOf(catalog, algorithm, collective));
  return { network, schedule: readyOf(prepareSchedule(catalog, algorithm, network, collective)) };
}

/**
 * The schedule that an experiment runs for this size, so that measured and simulated times are of the same messages.
 */
async function writeProgram(
  spec: AllReduceSpec,
  { chunk }: ScheduleOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { catalog, stdout } = environment;
  if (chunk !== undefined) throw new UsageError('`--format pytorch` writes all chunks; remove `--chunk`');
  const point = { ...readyOf(pointSchedule(catalog, spec)), algorithm: spec.algorithm.label };
  await writeAll(readyOf(pointFile(point, 'pytorch', spec.collective)), stdout);
  warnOfLostPaths(point.network, point.schedule, environment);
  return 0;
}

function warnOfLostPaths(network: Network, schedule: Schedule, { stderr }: Environment): void {
  const warning = lostPaths(network, schedule);
  if (warning) stderr.write(`warning: ${warning}\n`);
}

/** Builds an experiment from the options, so that they get the same checks as a file. */
async function readSpec(
  algorithm: string,
  { on, file, size = '1 MiB', collective = 'allreduce' }: ScheduleOptions,
  { cwd, analyze }: Environment,
): Promise<AllReduceSpec> {
  const imported = file === undefined ? '' : `import ${JSON.stringify(relativePath(cwd, file))}\n`;
  const text = `${imported}experiment shown {\n  ${collective} ${size} on ${on} using ${algorithm}\n}\n`;
  const { issues, planned } = await analyze(text, pathToFileURL(path.join(cwd, 'command-line.syncline')).href);
  const error = issues.find(({ severity }) => severity === 'error');
  if (error) throw new UsageError(sentence(error));
  const spec = planned && createExpansion(planned.plan.experiments[0]).specAt(0, 0);
  if (!isOperation('allreduce', spec)) throw new UsageError('expected an algorithm and a network');
  return spec;
}

function sentence({ message, hint }: { readonly message: string; readonly hint?: string }): string {
  return hint === undefined ? message : `${message}; ${hint}`;
}

function relativePath(cwd: string, file: string): string {
  const relative = withSlashes(path.relative(cwd, path.resolve(cwd, file)));
  return relative.startsWith('.') ? relative : `./${relative}`;
}

function readyOf<T>(prepared: Prepared<T>): T {
  if (prepared.ok) return prepared.value;
  throw new UsageError(sentence(prepared.failure));
}

function summary({ shape }: Network, { nRanks, nChunks, nSteps }: Schedule): string {
  const { nSwitches } = shape;
  const switches = nSwitches > 0 ? `, ${nSwitches} switch${nSwitches > 1 ? 'es' : ''}` : '';
  return `${count(nRanks, 'rank')}${switches}, ${count(nChunks, 'chunk')}, ${count(nSteps, 'step')}`;
}
