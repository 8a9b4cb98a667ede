/** The smoothness constants of the problem, from which papers derive step sizes. They take no simulated time. */
import type { Setting } from '../../../api/method.ts';
import { EvaluationError } from '../../../base/expr/evaluate.ts';
import { dataSmoothness } from '../../../training/objective/smoothness.ts';
import { checkIndex, itemOf } from './folds.ts';
import { trainingOf } from './training.ts';
import { WORKER_PARAM, type Word } from './word.ts';

function ofLoss({ problem, facts }: Setting, worker?: number): number {
  const value = problem.smoothness?.(worker) ?? (worker === undefined || !problem.local ? facts.smoothness : undefined);
  if (value === undefined)
    throw new EvaluationError('`smoothness` needs a linear model, a quadratic or a written loss');
  return value;
}

function ofData({ problem: { local } }: Setting, worker?: number): number {
  if (!local?.samples) throw new EvaluationError('`dataSmoothness` needs a problem with a data set');
  return dataSmoothness(local.samples(worker));
}

/** A name for the constant of all samples, and a function for the constant of a worker. */
function constantWords(
  name: string,
  doc: string,
  compute: (setting: Setting, worker?: number) => number,
): readonly Word[] {
  const start: Word['start'] = ({ host }) => {
    const known = new Map<number | undefined, number>();
    return (worker?: number) => {
      if (worker !== undefined) itemOf({ length: host.nWorkers }, worker, 'a worker');
      const value = known.get(worker) ?? compute(trainingOf(host).setting, worker);
      known.set(worker, value);
      return value;
    };
  };
  const common = { gives: 'number', in: ['optimizer'], time: () => 0, start } as const;
  return [
    { ...common, name, doc, params: [], isName: true },
    {
      ...common,
      name: `${name}Of`,
      doc: `The value of the variable \`${name}\` for the samples of one worker only. Reading it costs no communication.`,
      params: [WORKER_PARAM],
      check: ([worker]: unknown[], nWorkers) => checkIndex(nWorkers, worker, 'a worker'),
    },
  ];
}

export const SMOOTHNESS_WORDS: readonly Word[] = [
  ...constantWords(
    'smoothness',
    'The smoothness constant L of the loss on all samples. For a problem with a body, it is the largest curvature at the point where all weights are 0. The run fails if a numerical test finds a larger curvature elsewhere.',
    ofLoss,
  ),
  {
    name: 'rmsSmoothness',
    doc: 'The root mean square of `smoothnessOf` over the workers. It sends nothing.',
    params: [],
    gives: 'number',
    isName: true,
    in: ['optimizer'],
    time: () => 0,
    start({ host }) {
      let squares: number | undefined;
      const squareOf = (_: unknown, worker: number): number => ofLoss(trainingOf(host).setting, worker) ** 2;
      return () => {
        squares ??= Array.from({ length: host.nWorkers }, squareOf).reduce((a, b) => a + b);
        return Math.sqrt(squares / host.nWorkers);
      };
    },
  },
  ...constantWords(
    'dataSmoothness',
    'The largest eigenvalue of `transpose(A) @ A / n`, where the rows of `A` are the n training samples of the problem.',
    ofData,
  ),
];
