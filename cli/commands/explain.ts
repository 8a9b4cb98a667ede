/** `syncline explain`: says what limits one or two points of a collective or a training. */
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { explainPoints } from '../../driver/explain-points.ts';
import { formatIssues } from '../../driver/format-issues.ts';
import { loadFile } from '../../driver/load-file.ts';
import { plainText } from '../../driver/plain-text.ts';
import { showStatus } from '../../driver/progress.ts';
import type { SweepOptions } from '../../driver/sweep-options.ts';
import type { ExplanationProgress } from '../../runtime/api/explanation.ts';
import { MAX_RERUNS } from '../../runtime/api/training-explanation.ts';
import { resultText } from '../../runtime/report/explanation/training/training-bars.ts';
import { changeName } from '../../runtime/report/explanation/training/training-text.ts';
import { showPluginOutput } from '../plugin-output.ts';
import { formatExplanation } from '../print/format-explanation.ts';

export interface ExplainOptions extends Pick<SweepOptions, 'set' | 'seed' | 'jobs' | 'fresh'> {
  readonly point?: readonly number[];
  readonly format: 'text' | 'json';
}

/** Returns 1 if the file has errors or a point fails, and 130 after Ctrl-C. */
export async function explain(
  file: string,
  experiment: string | undefined,
  { point: points = [], set = [], seed, jobs, fresh, format }: ExplainOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { stdout, stderr, interrupt } = environment;
  if (/\.jsonl?$/i.test(file))
    throw new UsageError(
      'expected a .syncline file, found stored results; name their source, or open one of their points in the editor',
    );
  const loaded = await loadFile(file, environment, set, experiment);
  stderr.write(formatIssues(loaded, false));
  if (!loaded.planned) return 1;
  environment.catchSignals?.();
  const output = showPluginOutput(stderr);
  const status = showStatus(stderr);
  let isTraining = false;
  let found: readonly string[] = [];
  const explained = await explainPoints(
    loaded.planned,
    {
      file,
      experiment,
      points,
      seed,
      jobs,
      fresh,
      text: loaded.text,
      origin: loaded.origin,
      onReruns: (nPoints) => {
        isTraining = true;
        stderr.write(
          `Training again, with at most ${MAX_RERUNS} runs${nPoints > 1 ? ' per point' : ''}; Ctrl-C cancels.\n`,
        );
      },
      onOutput: output.add,
      onProgress: (progress) => {
        const before = found;
        found = foundSoFar(progress);
        const latest = found.filter((line) => !before.includes(line));
        const { point, done, total } = progress;
        status.show(
          [
            `point ${point}: ${done} of at most ${total} ${isTraining ? 'runs' : 'simulations'}`,
            ...latest.slice(0, 1),
          ].join('; '),
        );
      },
    },
    environment,
  ).finally(() => {
    status.end();
    output.end();
  });
  if (interrupt.aborted) {
    for (const line of found) stderr.write(`so far: ${line}\n`);
    return 130;
  }
  if ('problem' in explained) {
    stderr.write(`error: ${plainText(explained.problem)}\n`);
    return 1;
  }
  stdout.write(
    `${format === 'json' ? JSON.stringify(explained, null, 2) : formatExplanation(explained, file, stdout.columns)}\n`,
  );
  return 0;
}

/** The result of each change of a training. */
function foundSoFar({ partial }: ExplanationProgress): readonly string[] {
  if (!partial) return [];
  return partial.changes.map((change) => plainText(`${changeName(change)}: ${resultText(change, partial)}`));
}
