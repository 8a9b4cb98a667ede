/** Answers whether measured times are as they should be on one machine, and if not, why. */
import type { CauseDescriptor, LogFacts, MeasuredRun } from '../../api/cause.ts';
import { busFactor } from '../../collectives/schedule/collectives.ts';
import { benchmarkCommand } from '../advice/commands.ts';
import { boundOf } from '../model/bound.ts';
import { type NcclMachine, nRanksOf } from '../model/machine.ts';
import { type Curve, type Point, thinned, timeWith } from './curve.ts';
import type { DiagnosedRow, Findings } from './diagnosis.ts';
import { type Judgement, judge } from './judge-curve.ts';
import { isMisreading, rankCauses } from './rank-causes.ts';
import { causeText, collapseText, fasterText, shortfallText, soundText } from './sentences.ts';
import { collapseIn, dipIn } from './shapes.ts';
import { suspectsOf } from './suspects.ts';
import { sizeText } from './words.ts';

/** What is known of a run beside its machine and times. */
export interface Context extends Pick<MeasuredRun, 'isNamed' | 'hasTimes' | 'nCards'> {
  readonly facts: LogFacts;
  readonly causes: readonly CauseDescriptor[];
  /** Other collectives on the same machine that are as they should be. */
  readonly sound?: readonly Curve[];
}

/** `condition`: for which machines or settings a sound verdict holds. */
export function diagnose(whole: Curve, context: Context, { condition = '', isGuessed = false } = {}): Findings {
  const curve = { ...whole, points: thinned(whole.points) };
  const rows = rowsOf(curve);
  const judged = judgeWithDip(curve, rows);
  const run = runOf(curve.machine, curve.collective, rows, context);
  const found = { error: judged.error, rows: rowsOf(whole) };
  const ranked = () => rankCauses({ ...context, run, curve });
  const collapse = collapseIn(curve.points);
  if (collapse) {
    const [causes, hasNodes] = [ranked(), run.nodes > 1];
    const sentence = `${collapseText(collapse, hasNodes)}${hasNodes ? '' : causeText(causes)}`;
    return { verdict: 'collapses', sentence, ...found, ...suspectsOf(causes, run, curve) };
  }
  if (judged.exceeds) {
    const misread = ranked().filter(({ fit }) => fit && isMisreading(fit.change));
    return {
      verdict: 'faster',
      sentence: fasterText(curve, judged, isGuessed),
      ...found,
      ...suspectsOf(misread, run, curve),
    };
  }
  if (judged.slow) {
    const causes = ranked();
    const sentence = `${shortfallText(curve, judged, rows)}${causeText(causes)}`;
    return { verdict: 'slow', sentence, ...found, ...suspectsOf(causes, run, curve) };
  }
  if (judged.tellsRate)
    return { verdict: 'asExpected', sentence: soundText(curve, judged, condition), ...found, suspects: [] };
  return {
    verdict: 'open',
    sentence:
      `The latency is as expected, but sizes up to ${sizeText(rows[rows.length - 1].size)} say nothing about the ` +
      'bandwidth.',
    question: `How fast are large messages? Run ${benchmarkCommand(run)}.`,
    ...found,
    suspects: [],
  };
}

/** Sizes in a row that take longer than a larger one are slow, whatever the model says of them. */
function judgeWithDip(curve: Curve, rows: readonly DiagnosedRow[]): Judgement {
  const judged = judge(curve);
  const slow = dipIn(curve.points)?.slow ?? [];
  const slowPoints = slow.map((point) => curve.points.indexOf(point)).filter((i) => rows[i].reached < 0.7);
  return judged.slow || slowPoints.length < 3 ? judged : { ...judged, slow: 'middle', slowPoints };
}

function rowsOf(curve: Curve): readonly DiagnosedRow[] {
  const { machine, collective, points } = curve;
  return points.map(({ size, time }: Point): DiagnosedRow => {
    const expected = timeWith(curve, size);
    return {
      size,
      measured: time,
      expected,
      bound: boundOf(machine, collective, size),
      busBandwidth: (busFactor(collective, nRanksOf(machine)) * size) / time,
      reached: expected / time,
    };
  });
}

/** The run as causes get it. */
export function runOf(
  {
    nodes,
    gpus,
    fabric,
    inside,
    card: nic,
    sums,
  }: Pick<NcclMachine, 'nodes' | 'gpus' | 'fabric' | 'inside' | 'card' | 'sums'>,
  collective: string,
  rows: MeasuredRun['rows'],
  { facts, isNamed, hasTimes, nCards: nNics }: Context,
): MeasuredRun {
  return {
    collective,
    nodes,
    gpus,
    fabric,
    insideRate: inside,
    nodeRate: nic * gpus,
    ...(nNics && { nCards: nNics }),
    sums,
    rows,
    isNamed,
    hasTimes,
    facts,
  };
}
