/**
 * Reads the machine of `--on`: a line of the language, a `.syncline` file, or the output of a program that describes a
 * machine.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Environment, UsageError } from '../../driver/environment.ts';
import { textOf } from '../../driver/load-file.ts';
import { readText } from '../../runtime/host/files/read-text.ts';
import { hasTopoMatrix } from '../../runtime/networks/files/topo-matrix.ts';
import type { Setting } from '../../runtime/operations/diagnose/candidates.ts';
import { createDescribe, DiagnosisError } from '../../runtime/operations/diagnose/described-machine.ts';
import { usualMachineOf } from '../../runtime/plugins/topologies/machines/gpus-in-logs.ts';

export interface MachineOptions {
  readonly on?: string;
  /** A file whose declarations can be used. */
  readonly file?: string;
}

/** `gpu`: the name of the GPUs that were measured. @throws UsageError or DiagnosisError if the topology is wrong */
export async function readMachine(
  gpu: string | undefined,
  { on, file }: MachineOptions,
  environment: Environment,
): Promise<Setting> {
  const { cwd, catalog, analyze } = environment;
  const uri = pathToFileURL(path.join(cwd, 'command-line.syncline')).href;
  const describeWith = (imported?: string) =>
    createDescribe((text) => analyze(text, uri), catalog, imported && relativePath(cwd, imported));
  const setting = { catalog, describe: describeWith() };
  if (on === undefined) return setting;
  const absolute = path.resolve(cwd, on);
  if (!existsSync(absolute)) return { ...setting, given: await describeWith(file)(on) };
  const about = await textOf(on, readText(absolute));
  if (on.endsWith('.syncline')) return { ...setting, given: await describeWith(on)(onlyTopology(about, on)) };
  // A log of NCCL can name its NICs and transports without the machine.
  if (/NCCL INFO/.test(about) && !about.includes('=== System')) return { ...setting, about };
  const source = JSON.stringify(relativePath(cwd, on));
  const isTable = hasTopoMatrix(about);
  try {
    const given = await describeWith(file)(`fromFile(${source})`);
    // This table describes one host, and the usual NICs of the GPUs join several.
    return { ...setting, about, given, isOneHost: isTable };
  } catch (error) {
    if (!(error instanceof DiagnosisError && isTable)) throw error;
    const withRate = `fromFile(${source}, bandwidth: 31.5 GB/s)`;
    // An error that stays the same with a rate has another cause.
    const remaining: unknown = await describeWith(file)(withRate).catch((other: unknown) => other);
    if (remaining instanceof DiagnosisError && remaining.message === error.message) throw error;
    // The table has no rate of PCIe, which follows from the name of the GPUs.
    if (gpu !== undefined && usualMachineOf(gpu, catalog)) return { ...setting, about };
    const line = `--on '${withRate}'`;
    throw new UsageError(
      `\`${on}\` gives no PCIe bandwidth, and the log names no known GPU; add it, as in \`${line}\``,
    );
  }
}

/** The name of the topology that a file declares. */
function onlyTopology(text: string, file: string): string {
  const names = Array.from(text.matchAll(/^\s*topology\s+(\w+)/gm), ([, name]) => name);
  if (names.length === 1) return names[0];
  const found = names.length === 0 ? 'none' : names.map((name) => `\`${name}\``).join(', ');
  const hint = names.length === 0 ? '' : `; name one, as in \`--on ${names[0]} --file ${file}\``;
  throw new UsageError(`expected one topology in \`${file}\`, found ${found}${hint}`);
}

function relativePath(cwd: string, file: string): string {
  const relative = path.relative(cwd, path.resolve(cwd, file)).split(path.sep).join('/');
  return relative.startsWith('.') ? relative : `./${relative}`;
}
