/** `syncline run --tune`: loads a file with the experiment that **Tune each method** would add. */
import { offerTuning } from '../driver/changes/offer-tuning.ts';
import { chooseExperiments, listExperiments } from '../driver/choose-experiments.ts';
import { type Environment, UsageError } from '../driver/environment.ts';
import { addressOf, type LoadedFile, loadText, readSource } from '../driver/load-file.ts';
import { modelsOf } from '../driver/with-torch.ts';
import type { Analyze } from '../language/analyze.ts';
import type { Setting } from '../language/override.ts';

export interface ChosenFile {
  readonly loaded: LoadedFile;
  /** The experiment to run; all if absent. */
  readonly name: string | undefined;
}

/** Prints the experiment. A file with errors is returned as it is. @throws UsageError if tuning cannot work. */
export async function loadTuned(
  file: string,
  name: string | undefined,
  settings: readonly Setting[],
  environment: Environment,
): Promise<ChosenFile> {
  const text = await readSource(file, environment);
  const original = await loadText(file, text, environment, [], name);
  if (!original.planned) return { loaded: original, name };
  const chosen = chooseExperiments(original.planned.plan.experiments, name, file);
  if (chosen.length !== 1) throw new UsageError(`--tune needs one experiment: name one of ${listExperiments(chosen)}`);
  const analyze: Analyze = (given, uri, inspect) => environment.analyze(given, uri, inspect, modelsOf(environment));
  const question = { text, uri: addressOf(file, environment), experiment: chosen[0].name };
  const { experiment, edits, note } = await offerTuning(question, { analyze, catalog: environment.catalog });
  if (!experiment) throw new UsageError(`\`${chosen[0].name}\` cannot be tuned. ${note}`);
  const added = edits.map((edit) => edit.text).join('');
  const head = `// ${file} is unchanged. To keep this experiment, paste it there.`;
  environment.stderr.write(added ? `${head}\n${added.trim().replaceAll('\r', '')}\n\n` : `${note}\n`);
  // At the end, so that messages have the lines of the file. Its own warnings repeat the original's warnings.
  const loaded = await loadText(file, text + added, environment, settings, experiment);
  const nLines = text.split('\n').length;
  const issues = loaded.issues.filter((one) => one.severity === 'error' || one.setting || one.place.startLine < nLines);
  return { loaded: { ...loaded, issues }, name: experiment };
}
