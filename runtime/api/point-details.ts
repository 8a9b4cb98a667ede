/**
 * Details of one point of an experiment, as plain JSON: the use of links during its all-reduce, or the trace of its
 * training run.
 */

import type { Explanation, LinkEnds, RivalSet } from './explanation.ts';
import type { NetworkPicture, NetworkPlot, PointKinds, Traffic, TrafficRun } from './network-picture.ts';
import type { BodyPlaces } from './plan.ts';
import type { ChartPoint, ChartSeries, SeriesChartModel } from './report.ts';
import type { AxisValue, Metrics } from './run.ts';
import type { ModelQuestion } from './trained-model.ts';
import type { BusiestLink } from './training.ts';
import type { TrainingExplanation } from './training-explanation.ts';

export type PointDetails = Timeline | TrainingCharts | SlowReplay | ExplanationDetails | RerunDetails | PointProblem;

export interface RerunDetails {
  readonly kind: 'trainingExplanation';
  readonly explanation: TrainingExplanation;
}

export interface PointProblem {
  readonly kind: 'problem';
  readonly message: string;
  /** A collective that is too large for a timeline may still have an explanation. */
  readonly isCollective?: true;
}

/** The answer to a question with `explains`. */
export interface ExplanationDetails {
  readonly kind: 'explanation';
  readonly explanation: Explanation;
  /** With the utilization of its cables. Absent if it is too large to draw, or if its traffic is unknown. */
  readonly network?: NetworkPlot;
}

/** The answer to a question with `replay: 'ifQuick'` about a training that takes longer. */
export interface SlowReplay {
  readonly kind: 'slow';
  /** `about 2 min`; absent if it is unknown. */
  readonly duration?: string;
}

/** Whether a training may run again only if that takes a few seconds, or also after the user has confirmed it. */
export const REPLAYS = ['ifQuick', 'always'] as const;
export type Replay = (typeof REPLAYS)[number];

/**
 * Which message used which link at what time. All lists of `bars` have the same length. The bars of a line are sorted
 * by their ends; they overlap where messages share a link.
 */
export interface Timeline {
  readonly kind: 'timeline';
  readonly title: string;
  /** The time in s that the results show for this point. */
  readonly time: number;
  readonly lines: readonly {
    readonly name: string;
    /** The rank or switch at which the link begins. */
    readonly from: string;
    /** Label of the bars of a line that is not a link. */
    readonly label?: string;
    /** For a link: the fraction of its capacity that the payload uses during the run. */
    readonly utilization?: number;
  }[];
  /** Present for a collective. A message has a bar on each link of its path. */
  readonly nMessages?: number;
  readonly bars: {
    readonly line: readonly number[];
    /** s */
    readonly start: readonly number[];
    readonly end: readonly number[];
    readonly step: readonly number[];
    readonly chunk: readonly number[];
    /** Number of chunks that are sent together. */
    readonly count: readonly number[];
    readonly isCopy: readonly boolean[];
    /** Label of bars that are not messages on a link. */
    readonly name?: readonly string[];
    /** Bars that are drawn like gaps. */
    readonly isWaiting?: readonly boolean[];
  };
  /** Critical path: indices of bars, first to last. Each could begin only after the previous one had ended. Empty for a collective. */
  readonly critical: readonly number[];
  /** Times across all lines, in s, such as those in which a cable is down. */
  readonly bands?: readonly { readonly start: number; readonly end: number; readonly label: string }[];
  /** What the colours mean: bars without and with `isCopy`, and gaps in the first `nLines` lines. */
  readonly legend?: { readonly first: string; readonly second: string; readonly gap: string; readonly nLines: number };
  /** Replaces the usual summary, if bars are omitted, scaled or not messages. */
  readonly note?: string;
}

export interface TrainingCharts {
  readonly kind: 'training';
  readonly title: string;
  readonly charts: readonly SeriesChartModel[];
  /** Whether the charts come from the records of a finished run. A replay adds timelines and metrics. */
  readonly canReplay?: boolean;
  /** From the record of a finished run on a network. */
  readonly busiestLink?: BusiestLink;
  /** The final metrics of a replay, to compare with the row. */
  readonly replayed?: Metrics;
  /** The first steps and the slowest step; absent without simulated time. */
  readonly timelines?: readonly TrainingTimeline[];
}

/** What each worker does during some steps. Bars with `isCopy` are messages. */
export interface TrainingTimeline extends Timeline {
  /** s, the time of the run at which the timeline begins. */
  readonly origin: number;
  readonly bars: Required<Timeline['bars']> & {
    /** Index into `sources`, or -1. */
    readonly source: readonly number[];
  };
  /** Statements of the optimizer's body. `line` counts from 1; it is absent for a body in another file. */
  readonly sources: readonly { readonly text: string; readonly line?: number }[];
}

export interface BodyValues {
  readonly axes: PointQuestion['axes'];
  readonly histories: readonly ValueHistory[];
}

/** A variable of a body over the steps of one run, as each step has left it. */
export interface ValueHistory {
  readonly category: string;
  /** The name of the declaration that has the body. */
  readonly kind: string;
  readonly name: string;
  /** Whether the values are the norms of a vector. */
  readonly isNorm: boolean;
  /** The mean and the range of the workers, at the steps with finite values. */
  readonly points: readonly ChartPoint[];
  /** A line for each worker, if they differ and are few. */
  readonly workers?: readonly ChartSeries[];
}

/** What one point sent over each cable of its network. */
export interface PointTraffic extends Omit<PointKinds, 'experiment'>, Pick<TrafficRun, 'engine' | 'size' | 'time'> {
  /** The cables, as in `NetworkPicture.ends`. */
  readonly ends: readonly number[];
  readonly traffic: Traffic;
  /** For a run on a fabric: the whole network with its jobs. It replaces the picture of the topology. */
  readonly picture?: NetworkPicture;
}

/**
 * Formats for the messages of one point: `trace` is a file of events for Perfetto, `pytorch` a program for torchrun,
 * `msccl` an XML program for MSCCL, `mscclpp` an execution plan of MSCCL++, `svg` an animation.
 */
export const POINT_FILE_FORMATS = ['msccl', 'mscclpp', 'trace', 'svg', 'pytorch'] as const;
export type PointFileFormat = (typeof POINT_FILE_FORMATS)[number];

/** Request for the details of one point. */
export interface PointQuestion {
  /** Axis values that identify the point, as in the rows of a report. `seed` is added to select one run. */
  readonly axes: Readonly<Record<string, AxisValue | null>>;
  /** If present, the answer is a file in this format instead of data to draw. */
  readonly file?: PointFileFormat;
  readonly replay?: Replay;
  /** If present, the answer is a `ModelTable`, and progress counts percent. */
  readonly model?: ModelQuestion;
  /** If true, the answer is `PointTraffic`. */
  readonly wantsTraffic?: boolean;
  /** The name of a declaration with a body. The answer is `BodyValues`, of the first point that has it if this one does not. */
  readonly valuesOf?: string;
  /** By the name of an optimizer in the file that was run: the line of each statement of its body. */
  readonly lines?: Readonly<Record<string, readonly number[]>>;
  /** If present, the answer is `ExplanationDetails`, or the `RerunPlan` of a training. */
  readonly explains?: 'withNetwork' | 'withoutNetwork';
  /** With `explains`: the only changes to try. */
  readonly rivalSets?: readonly RivalSet[];
  readonly topologyLines?: TopologyLines;
}

/** The JSON or the file that a question asks for, or why there is none. */
export type PointAnswer = { readonly bytes: Uint8Array } | { readonly problem: string };

/** By the name of a written topology: the line of each statement, and its file if that is an imported one. */
export type TopologyLines = Readonly<
  Record<string, { readonly file?: string; readonly statements: readonly number[] }>
>;

export const linesOfTopologies = (bodies: readonly BodyPlaces[] = []): TopologyLines =>
  Object.fromEntries(
    bodies
      .filter(({ category }) => category === 'topology')
      .map(({ kind, file, statements }) => [
        kind,
        { ...(file && { file }), statements: statements.map(({ startLine }) => startLine + 1) },
      ]),
  );

/** The name of a link in a timeline. */
export const linkName = ({ from, to }: LinkEnds): string => `${from} to ${to}`;

export const linesOfBodies = (bodies: readonly BodyPlaces[] = []): PointQuestion['lines'] =>
  Object.fromEntries(
    bodies
      .filter(({ category, file }) => category === 'optimizer' && file === undefined)
      .map(({ kind, statements }) => [kind, statements.map(({ startLine }) => startLine + 1)]),
  );
