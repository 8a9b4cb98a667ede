/** Exports an experiment of a checked file to PyTorch, for the command line and the editor. */
import type { Analyze } from '../../language/analyze.ts';
import type { PythonTemplates } from '../../runtime/api/export-request.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { AxisValue, TrainSpec } from '../../runtime/api/run.ts';
import { torchFileIn, torchValueIn } from '../../runtime/api/torch.ts';
import { kindContent } from '../../runtime/operations/content-id.ts';
import { createExpansion } from '../../runtime/operations/expand.ts';
import { readKindTexts } from './built-in-kinds.ts';
import { type ExportSources, exportMethod, type MethodExport } from './export-method.ts';
import { readSupportCode } from './support-code.ts';

export interface Variant {
  /** The values of the axes, as in `lr = 0.1, period = 8`; empty without axes. */
  readonly label: string;
  readonly axes: Readonly<Record<string, AxisValue>>;
  readonly spec: TrainSpec;
}

/** The points of an experiment, or why it has no method to export. */
export function variantsOf(experiment: Experiment): readonly Variant[] | string {
  const { name, search } = experiment;
  if (search) return `\`${name}\` searches for its settings; write the values that it found into the file first`;
  const { nPoints, axesAt, specAt } = createExpansion(experiment);
  const variants: Variant[] = [];
  for (let index = 0; index < nPoints; index++) {
    const spec = specAt(index, 0);
    if (!isOperation('train', spec)) return `\`${name}\` has no \`train\` line, and so no method to export`;
    const label = Object.entries(axesAt(index)).map(([axis, value]) => `${axis} = ${value}`);
    variants.push({ label: label.join(', '), axes: axesAt(index), spec });
  }
  return variants;
}

/** Whether the variants have the same method, workers and network, so that there is nothing to choose. */
export const areAlike = (variants: readonly Variant[]): boolean =>
  new Set(
    variants.map(({ spec }) =>
      [spec.optimizer, spec.workers, spec.topology].map((kind) => kind && kindContent(kind)).join(),
    ),
  ).size === 1;

export interface Exporter extends Pick<ExportSources, 'catalog' | 'declarations'> {
  /** The name of the file, for the docstring. */
  readonly file: string;
  readonly analyze: Analyze;
  readonly support: PythonTemplates['support'];
}

/** Experiments must be from the same analysis as `declarations`, because functions are named by the identity of their bodies. */
export async function createExporter({ file, catalog, declarations, analyze, support }: Exporter) {
  const sources = {
    catalog,
    declarations,
    texts: await readKindTexts(catalog, analyze),
    support: readSupportCode(support),
  };
  return ({ name, title }: Experiment, { label, spec }: Variant): MethodExport => {
    const origin = [
      `The method of the experiment \`${name}\` in ${file}, exported by Syncline.`,
      title !== name && title,
      label,
    ];
    return exportMethod(spec, origin.filter(Boolean).join('\n'), sources);
  };
}

/** One reason on the same line, several as a list. */
export const refusalText = (experiment: string, refusals: readonly string[]): string =>
  refusals.length === 1
    ? `cannot export ${refusals[0]}`
    : `cannot export \`${experiment}\`:${refusals.map((one) => `\n- ${one}`).join('')}`;

/** The address of the Python file of a `fromTorch` problem. */
export function modelFileOf({ problem }: TrainSpec): string | undefined {
  const value = torchValueIn(problem);
  return value && torchFileIn(value).uri;
}
