/** `syncline explain`: says what limits one or two points of a collective. */
import type { Environment, ExitCode } from '../../driver/environment.ts';
import { explainPoints } from '../../driver/explain-points.ts';
import { formatIssues } from '../../driver/format-issues.ts';
import { loadFile } from '../../driver/load-file.ts';
import { plainText } from '../../driver/plain-text.ts';
import { showStatus } from '../../driver/progress.ts';
import type { SweepOptions } from '../../driver/sweep-options.ts';
import { showPluginOutput } from '../plugin-output.ts';
import { formatExplanation } from '../print/format-explanation.ts';

export interface ExplainOptions extends Pick<SweepOptions, 'set' | 'seed'> {
  readonly point?: readonly number[];
  readonly format: 'text' | 'json';
}

/** Returns 1 if the file has errors or a point fails, and 130 after Ctrl-C. */
export async function explain(
  file: string,
  experiment: string | undefined,
  { point: points = [], set = [], seed, format }: ExplainOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { stdout, stderr, interrupt } = environment;
  const loaded = await loadFile(file, environment, set, experiment);
  stderr.write(formatIssues(loaded, false));
  if (!loaded.planned) return 1;
  environment.catchSignals?.();
  const output = showPluginOutput(stderr);
  const status = showStatus(stderr);
  const explained = await explainPoints(
    loaded.planned,
    {
      file,
      experiment,
      points,
      seed,
      onOutput: output.add,
      onProgress: ({ point, done, total }) => status.show(`point ${point}: ${done} of at most ${total} simulations`),
    },
    environment,
  ).finally(() => {
    status.end();
    output.end();
  });
  if (interrupt.aborted) return 130;
  if ('problem' in explained) {
    stderr.write(`error: ${plainText(explained.problem)}\n`);
    return 1;
  }
  stdout.write(
    `${format === 'json' ? JSON.stringify(explained, null, 2) : formatExplanation(explained, file, stdout.columns)}\n`,
  );
  return 0;
}
