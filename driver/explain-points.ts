/** Explains one or two points of an experiment, for the command line and the library. */
import path from 'node:path';
import type { ExplainedPoint, ExplainedPoints, Explanation, ExplanationProgress } from '../runtime/api/explanation.ts';
import { isOperation } from '../runtime/api/operations.ts';
import type { Experiment, PlannedFile } from '../runtime/api/plan.ts';
import { type ExplanationDetails, linesOfTopologies } from '../runtime/api/point-details.ts';
import { printAxisValue } from '../runtime/base/expr/axis-values.ts';
import { shownUnit } from '../runtime/base/units/format.ts';
import { usesPlugins } from '../runtime/host/plugins/uses-plugins.ts';
import { askPointProcess } from '../runtime/host/process/ask-point-process.ts';
import { createExpansion, type Expansion } from '../runtime/operations/expand.ts';
import { type AxisText, comparisonText, distinctName } from '../runtime/report/explanation/comparison-text.ts';
import { explanationText } from '../runtime/report/explanation/explanation-text.ts';
import { showsSeed } from '../runtime/report/rows.ts';
import { chooseExperiments, listExperiments } from './choose-experiments.ts';
import { count } from './count.ts';
import { type Environment, UsageError } from './environment.ts';

const MAX_LISTED = 20;

export interface ExplainRequest {
  readonly file: string;
  readonly experiment: string | undefined;
  /** Indices in the sweep. If empty, the experiment must have at most two points. */
  readonly points: readonly number[];
  readonly seed: number | undefined;
  /** Receives what plugins print. */
  onOutput(text: string): void;
  onProgress?(progress: ExplanationProgress & { readonly point: number }): void;
}

/** Returns a `problem` if a point fails or is interrupted. @throws UsageError */
export async function explainPoints(
  { plan: whole, places }: PlannedFile,
  request: ExplainRequest,
  { runnerPath, catalog, plugins, interrupt }: Environment,
): Promise<ExplainedPoints | { readonly problem: string }> {
  const written = chooseCollective(whole.experiments, request);
  const experiment = { ...written, seed: request.seed ?? written.seed };
  const { name } = experiment;
  const expansion = createExpansion(experiment);
  const plan = { ...whole, experiments: [experiment] };
  const run = { plan, experiment: name, plugins: usesPlugins(plan, catalog) ? plugins.refs : [] };
  const explanations = new Map<number, Explanation>();
  for (const point of choosePoints(request.points, expansion, name)) {
    const axes = expansion.axesAt(point);
    const answer = await askPointProcess(
      path.join(path.dirname(runnerPath), 'point-details.cjs'),
      { ...run, question: { axes, explains: 'withoutNetwork', topologyLines: linesOfTopologies(places.bodies) } },
      {
        signal: interrupt,
        onOutput: request.onOutput,
        onProgress: (progress) => request.onProgress?.({ ...progress, point }),
      },
    );
    if ('problem' in answer) return { problem: `point ${point} of \`${name}\` failed: ${answer.problem}` };
    const { explanation } = JSON.parse(new TextDecoder().decode(answer.bytes)) as ExplanationDetails;
    explanations.set(point, explanation);
  }
  return describePoints(experiment, explanations);
}

/** Adds labels and sentences to the explanations of one or two points, which are given by their index. */
export function describePoints(
  experiment: Experiment,
  explanations: ReadonlyMap<number, Explanation>,
): ExplainedPoints {
  const { name, seed } = experiment;
  const expansion = createExpansion(experiment);
  const seedNote = showsSeed(experiment) ? ` This holds for seed ${seed}; other seeds can differ.` : '';
  const points = [...explanations].map(([point, explanation]): ExplainedPoint => {
    const axes = expansion.axesAt(point);
    const label = [labelOf(expansion, point), showsSeed(experiment) && `seed = ${seed}`].filter(Boolean).join(', ');
    return { point, axes, label, seed, text: explanationText(explanation) + seedNote, ...explanation };
  });
  if (points.length === 1) return { experiment: name, points };
  const texts = points.map(({ point }) => axisTexts(expansion, point));
  const [first, second] = points.map((one, i) => ({ ...one, name: distinctName(texts[i], texts[1 - i]) }));
  return { experiment: name, comparison: comparisonText(first, second) + seedNote, points };
}

function chooseCollective(all: readonly Experiment[], { experiment: name, file }: ExplainRequest): Experiment {
  const named = chooseExperiments(all, name, file);
  const collectives = named.filter(({ run }) => isOperation('allreduce', run));
  if (collectives.length === 0) {
    throw new UsageError(
      `expected a collective with a message size, found a training, a workload or a plan in ${listExperiments(named)}`,
    );
  }
  if (collectives.length > 1) throw new UsageError(`name one of the experiments ${listExperiments(collectives)}`);
  const [experiment] = collectives;
  if (experiment.search && createExpansion(experiment).nPoints > 1) {
    throw new UsageError(
      `the points of the search \`${experiment.name}\` have no numbers; set each of its axes to one value, or open a trial in the editor`,
    );
  }
  return experiment;
}

function choosePoints(points: readonly number[], expansion: Expansion, name: string): readonly number[] {
  const { nPoints } = expansion;
  const first = Array.from({ length: Math.min(nPoints, MAX_LISTED) }, (_, point) => point);
  if (points.length > 2) throw new UsageError(`expected one or two points, found ${points.length}`);
  if (points.length === 0 && nPoints <= 2) return first;
  if (points.length > 0 && points.every((point) => point < nPoints)) return [...new Set(points)];
  const listed = first.map((point) => `\n  --point ${point}  ${labelOf(expansion, point)}`).join('');
  const rest = nPoints > MAX_LISTED ? '\n  ...' : '';
  throw new UsageError(`\`${name}\` has ${count(nPoints, 'point')}; choose one or two:${listed}${rest}`);
}

function axisTexts({ axes, axesAt }: Expansion, point: number): readonly AxisText[] {
  const values = axesAt(point);
  return axes.map((axis) => ({
    name: axis.name,
    text: printAxisValue(values[axis.name], shownUnit(axis)),
    standsAlone: typeof values[axis.name] === 'string',
  }));
}

const labelOf = (expansion: Expansion, point: number): string =>
  axisTexts(expansion, point)
    .map(({ name, text }) => `${name} = ${text}`)
    .join(', ');
