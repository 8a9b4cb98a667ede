/** `syncline export --format latex`: the bodies of a file as algorithm boxes. */
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { LangiumDocument } from 'langium';
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { formatIssues } from '../../driver/format-issues.ts';
import { loadFile } from '../../driver/load-file.ts';
import type { Analyze } from '../../language/analyze.ts';
import { elaborated } from '../../language/document-analysis.ts';
import { algorithmBox, printableBodies } from '../../language/latex/algorithm-box.ts';
import { bodiesIn } from '../../runtime/bodies/watch/measures-in.ts';
import type { ExportOptions } from './export.ts';

/** `name` is a body, or an experiment for the methods that it uses. Without it, all bodies are printed. @throws UsageError */
export async function exportToLatex(
  file: string,
  name: string | undefined,
  { write, force, set, point, script }: ExportOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { catalog, cwd, stdout, stderr } = environment;
  if (set?.length || point !== undefined || script !== undefined)
    throw new UsageError('`--set`, `--point` and `--script` do not apply to an algorithm box');
  if (write !== undefined) checkTarget(write, force, cwd);
  let names: readonly string[] = [];
  let boxes: readonly string[] = [];
  function typeset(document: LangiumDocument): void {
    if (document.diagnostics?.some(({ severity }) => severity === 1)) return;
    const checked = elaborated(document, catalog);
    const all = printableBodies(checked);
    const experiment = checked.experiments.find(({ plan }) => plan.name === name)?.plan;
    const used = experiment ? [...bodiesIn(experiment).values()] : [];
    const named = all.filter((one) => name === undefined || one.name === name);
    const chosen =
      named.length > 0 ? named : all.filter((one) => one.category !== 'problem' && used.includes(one.name));
    names = all.map((one) => `\`${one.name}\``);
    boxes = chosen.map((one) => algorithmBox(one, checked, catalog));
  }
  const analyze: Analyze = (text, uri, _onBuilt, ...rest) => environment.analyze(text, uri, typeset, ...rest);
  const loaded = await loadFile(file, { ...environment, analyze });
  stderr.write(formatIssues(loaded, false));
  if (loaded.issues.some(({ severity }) => severity === 'error')) return 1;
  if (boxes.length === 0) {
    const found = names.length > 0 ? `\`${name}\` has no body; there are ${names.join(', ')}` : 'the file has no body';
    throw new UsageError(
      `${found}; to print a built-in method, copy its text from \`syncline describe\` into the file`,
    );
  }
  if (write === undefined) stdout.write(boxes.join('\n'));
  else {
    writeFileSync(path.resolve(cwd, write), boxes.join('\n'));
    stderr.write(`written: ${write}\n`);
  }
  return 0;
}

function checkTarget(file: string, force: boolean | undefined, cwd: string): void {
  const whole = path.resolve(cwd, file);
  if (!file.endsWith('.tex')) throw new UsageError(`expected the name of a .tex file, found \`${file}\``);
  if (!existsSync(path.dirname(whole))) throw new UsageError(`there is no folder \`${path.dirname(file)}\``);
  if (!force && existsSync(whole)) throw new UsageError(`the file \`${file}\` already exists; \`--force\` replaces it`);
}
