/** Turns the options of `plan-training` into the lines of an experiment, so that they get the same checks as a file. */

import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Environment, UsageError } from '../../driver/environment.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { PretrainSpec } from '../../runtime/api/pretraining.ts';
import type { Arguments } from '../../runtime/api/program.ts';
import { createExpansion } from '../../runtime/operations/expand.ts';
import { tokenCount } from '../../runtime/report/assistant/plan-file.ts';
import {
  callText,
  divisionKindOf,
  type ImportedTraining,
  importTraining,
} from '../../runtime/workloads/import/import-training.ts';
import { divisionText, machineText, measuredText } from '../../runtime/workloads/import/imported-text.ts';
import { modelNamed, namedModels } from '../../runtime/workloads/import/model-named.ts';
import { cachedConfig, fileNamed, readTrainingFile } from './read-trainings.ts';

export interface QuestionOptions {
  /** The machine, written as in a file. */
  readonly on: string;
  /** `1T`, `300B`, `1e12` */
  readonly tokens: string;
  /** Tokens of a sample. */
  readonly context?: number;
  /** Arguments of the division that all plans have. */
  readonly with?: string;
  readonly program?: string;
  /** The accelerator, its memory with a unit, and its dollars per hour. */
  readonly gpu?: string;
  readonly memory?: string;
  readonly price?: string;
  /** A log, or what follows `calibrate` in a file. */
  readonly measured?: string;
}

export interface Question {
  /** As in a file. */
  readonly model: string;
  readonly tokens: number;
  /** Arguments that all divisions have, as text, and their names. */
  readonly common: readonly string[];
  readonly fixed: readonly string[];
  /** What follows `calibrate`. */
  readonly measured?: string;
  readonly spec: PretrainSpec;
  /** About the files that were read. */
  readonly notes: readonly string[];
}

/** What a script says that is no choice of the planner. */
const KEPT = [
  'batch',
  'program',
  'products',
  'weights',
  'gradients',
  'messages',
  'adam',
  'masterWeights',
  'offload',
  'optimizer',
];

/** @throws UsageError */
export async function readQuestion(
  given: string,
  options: QuestionOptions,
  environment: Environment,
): Promise<Question> {
  const { on, program } = options;
  const training = await readModel(given, options.context, environment);
  const { model } = training;
  const tokens = tokensOf(options.tokens);
  const written = (options.with ?? '').trim().replace(/^\w+\((.*)\)$/s, '$1');
  const names = [...written.replace(/\([^()]*\)/g, '').matchAll(/(\w+)\s*:/g)].map(([, name]) => name);
  const accelerator = acceleratorText(options, environment);
  const others: Arguments = {
    ...Object.fromEntries(Object.entries(training.division ?? {}).filter(([name]) => KEPT.includes(name))),
    ...(program && !String(training.division?.program).startsWith(`${program}(`) && { program }),
    ...(accelerator && { accelerator }),
  };
  const common = [
    ...(written ? [written] : []),
    ...Object.entries(others).flatMap(([name, value]) => (names.includes(name) ? [] : [`${name}: ${value}`])),
  ];
  const measured = await readMeasured(options, training, environment);
  // What depends on an axis is only warned of if it does not fit.
  const lines = [
    `pretrain ${model} with how on ${on} for ${tokens} tokens`,
    `vary how = [${callText(divisionKindOf(environment.catalog).name, {}, common)}]`,
    ...(measured ? [`calibrate ${measured.line}`] : []),
  ];
  const notes = [...new Set([...training.notes, ...(measured?.notes ?? [])])];
  const spec = await specOf(lines, environment);
  return { model, tokens, common, fixed: [...names, ...Object.keys(others)], measured: measured?.line, spec, notes };
}

async function readModel(
  given: string,
  context: number | undefined,
  environment: Environment,
): Promise<ImportedTraining & { readonly model: string }> {
  const { catalog, cwd } = environment;
  const name = /^[^(]*/.exec(given)![0];
  const named = modelNamed(name, catalog);
  const own = fileNamed(given, cwd);
  const file = own ?? (named ? undefined : cachedConfig(given));
  if (file !== undefined) {
    const training = importTraining([await readTrainingFile(file, environment)], catalog, { context });
    const notes = [training.size ?? '', ...training.notes.filter((note) => note !== training.ranksNote)];
    if (training.model) return { ...training, model: training.model, notes };
    throw new UsageError(
      `\`${given}\` does not give the model's dimensions; pass a model name, or its \`config.json\``,
    );
  }
  if (!named) {
    if (/\.(json|toml|sh|log|txt)$/i.test(given)) throw new UsageError(`there is no file \`${given}\``);
    const known = namedModels(catalog).map((kind) => kind.name);
    throw new UsageError(
      `there is no model \`${given}\`; the known models are ${known.join(', ')}; for another model, pass its \`config.json\``,
    );
  }
  const args = given.slice(name.length).replace(/^\(\s*(.*?)\s*\)\s*$/s, '$1');
  return { model: callText(named.name, context ? { context } : {}, args ? [args] : []), notes: [] };
}

/** `undefined` if the GPU is that of the machine as it is. */
function acceleratorText({ on, gpu, memory, price }: QuestionOptions, { catalog }: Environment): string | undefined {
  if (memory === undefined && price === undefined) return gpu;
  const given = gpu ?? catalog.find('topology', /^\s*(\w*)/.exec(on)![1])?.accelerator;
  if (given === undefined) throw new UsageError('the machine does not specify its GPU; name it with `--gpu`');
  const [, name, args] = /^\s*([^(\s]*)\s*(?:\((.*)\))?\s*$/s.exec(given) ?? [undefined, given];
  // A card with "40 GB" has 40 GiB.
  const bytes = memory?.replace(/^([\d.]+)\s*(?:GB?)?$/i, '$1 GiB');
  const dollars = price?.replace(/^\$|\$$/, '');
  return callText(name, { ...(bytes && { memory: bytes }), ...(dollars && { price: dollars }) }, args ? [args] : []);
}

async function readMeasured(
  { measured, on }: QuestionOptions,
  planned: ImportedTraining & { readonly model: string },
  environment: Environment,
): Promise<{ readonly line: string; readonly notes: readonly string[] } | undefined> {
  const { catalog, cwd } = environment;
  const file = measured === undefined ? undefined : fileNamed(measured, cwd);
  if (measured !== undefined && file === undefined) {
    const [, division, time] = /^(.*)\sto\s(.*)$/s.exec(measured) ?? [];
    if (division === undefined) {
      throw new UsageError(
        `expected a log for \`--measured\`, or a parallel layout and its step time, such as 'parallel(zero: 3, batch: 64) to 9 s', found \`${measured}\``,
      );
    }
    const machine = /\son\s/.test(division) ? '' : ` on ${on}`;
    return {
      line: `${/\swith\s/.test(division) ? '' : `${planned.model} with `}${division}${machine} to ${time}`,
      notes: [],
    };
  }
  const read = file === undefined ? planned : importTraining([await readTrainingFile(file, environment)], catalog);
  const log = read.measured ?? read;
  const { model = planned.model, division, nRanks = 1, gpuName, gpusPerNode, stepTime, notes } = log;
  if (stepTime === undefined && file === undefined) return undefined;
  if (stepTime === undefined)
    throw new UsageError(`\`${measured}\` has no step times, or lacks the batch size and the number of ranks`);
  if (!log.isDivided)
    throw new UsageError(
      `\`${measured}\` does not state its parallel layout; keep the start of the log, which lists all arguments`,
    );
  const machine =
    machineText(gpuName, nRanks, catalog, gpusPerNode) ??
    machineText(/^[^(]*/.exec(on)![0], nRanks, catalog, gpusPerNode) ??
    on;
  const isChanged = machine !== on && /\b(?!nodes\b)\w+\s*:/.test(on) && on.split('(')[0] === machine.split('(')[0];
  const assumed = `The measured step is assumed to be from \`${machine}\`; for another machine, write \`--measured 'LAYOUT on MACHINE to TIME'\`.`;
  return {
    line: measuredText(model, divisionText(division ?? {}, gpuName, catalog), machine, stepTime),
    notes: isChanged ? [...notes, assumed] : notes,
  };
}

function tokensOf(text: string): number {
  const count = tokenCount(text);
  if (count !== undefined) return count;
  throw new UsageError(`expected a number of tokens such as 300B or 1T, found \`${text}\``);
}

async function specOf(lines: readonly string[], { cwd, analyze }: Environment): Promise<PretrainSpec> {
  const text = `experiment plan {\n${lines.join('\n')}\n}\n`;
  const { issues, planned } = await analyze(text, pathToFileURL(path.join(cwd, 'command-line.syncline')).href);
  const error = issues.find(({ severity }) => severity === 'error');
  if (error) {
    const { endLine, endCharacter } = error.place;
    const isOfMemory = /\bmemory:[^,()]*$/.test(text.split('\n')[endLine].slice(0, endCharacter));
    const hint = isOfMemory ? 'set the memory per GPU, as in `--memory 40GB`' : error.hint;
    throw new UsageError(hint === undefined ? error.message : `${error.message}; ${hint}`);
  }
  const spec = planned && createExpansion(planned.plan.experiments[0]).specAt(0, 0);
  if (!isOperation('pretrain', spec)) throw new UsageError('expected a model and a machine');
  return spec;
}
