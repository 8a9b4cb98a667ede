/**
 * Puts the explanation of one point into words.
 *
 * A cause "limits" the run if it saves 20 %. Cables must also reach 25 % utilization; from 50 % on, any cause among
 * them limits it.
 */
import {
  type CableChange,
  type Change,
  causesOf,
  type Explanation,
  isCableChange,
  MIN_GAIN,
  type UntriedChange,
} from '../../api/explanation.ts';
import { formatQuantity } from '../../base/units/format.ts';
import {
  byteUnitOf,
  cablesName,
  capitalized,
  countLinks,
  countText,
  isLimit,
  NOTICEABLE,
  percentText,
  SETTING_WORDS,
  timeText,
} from './words.ts';

const UNTRIED = {
  closedForm: 'A closed form gives the time, so single cables were not tried.',
  fittedCosts: 'The time includes the fitted costs of a library.',
  fittedNetwork: 'The network was fitted to measured times, so changes of single cables cannot be tried.',
} as const;

/** Names are in backticks. */
export const explanationText = (explanation: Explanation, byteUnit = byteUnitOf(explanation)): string =>
  `${causesText(explanation, byteUnit)} ${limitationsText(explanation)}`.trim();

export const limitationsText = ({ untried, time }: Explanation): string =>
  time > 0 ? untried.map(untriedText).join(' ') : '';

export function causesText(explanation: Explanation, byteUnit: string): string {
  const { time, changes } = explanation;
  if (time === 0) return 'It takes no time.';
  const [main, ...others] = causesOf(changes);
  const slower = changes.filter(({ gain }) => gain <= -NOTICEABLE);
  return [
    ...(main
      ? mainCause(main, explanation, byteUnit)
      : [`No change that was tried saves ${percentText(MIN_GAIN)} of its ${timeText(time)}.`]),
    ...others.map((change) => `${conditionOf(change, explanation)} instead, it takes ${outcomeOf(change)}.`),
    ...slower.map((change) => `${conditionOf(change, explanation)}, it is slower: ${outcomeOf(change)}.`),
    ...idleText(explanation),
  ].join(' ');
}

/** No algorithm can use the cables of ranks that are not in its job. */
function idleText(explanation: Explanation): readonly string[] {
  const { idleLinks, nOtherRanks } = explanation;
  if (!idleLinks?.length) return [];
  const idle = `${countText(idleLinks.length)} of ${countText(countLinks(explanation))} directed links idle`;
  return [nOtherRanks ? `The job runs on a part of the network, and leaves ${idle}.` : `The algorithm leaves ${idle}.`];
}

const outcomeOf = (change: Change): string =>
  timeText(change.time) + (isCableChange(change) && change.algorithm ? `, using \`${change.algorithm}\`` : '');

function conditionOf(change: Change, explanation: Explanation): string {
  if (!isCableChange(change)) return capitalized(SETTING_WORDS[change.kind].condition);
  return `With ${change.kind === 'bandwidth' ? 'twice' : 'half'} the ${change.kind} of ${cablesName(change, explanation)}`;
}

function mainCause(cause: Change, explanation: Explanation, byteUnit: string): readonly string[] {
  const outcome = `${timeText(explanation.time)} become ${outcomeOf(cause)}.`;
  if (!isLimit(cause, explanation))
    return ['No single cost clearly limits it.', `${conditionOf(cause, explanation)}, ${outcome}`];
  if (!isCableChange(cause))
    return [`It is limited by ${SETTING_WORDS[cause.kind].limit}.`, `${conditionOf(cause, explanation)}, ${outcome}`];
  const name = cablesName(cause, explanation);
  const isSingle = cause.cables.length === 1;
  const whose = isSingle ? 'its' : 'their';
  const rest = otherCables(cause, explanation);
  if (cause.kind === 'latency') {
    const subject = name.endsWith('latency') ? `${capitalized(name)} limit` : `The latency of ${name} limits`;
    return [`${subject} it.`, `With half ${whose} latency, ${outcome}`, ...rest];
  }
  return [
    `${capitalized(name)} ${isSingle ? 'limits it' : 'limit it together'}.`,
    ...traffic(explanation, isSingle, byteUnit),
    `With twice ${whose} bandwidth, ${outcome}`,
    ...rest,
  ];
}

function traffic({ limitingLinks, changes }: Explanation, isSingle: boolean, byteUnit: string): readonly string[] {
  const busiest = limitingLinks.at(0);
  if (!busiest?.bytes) return [];
  const { bytes, utilization, messagesPerStep, isEveryStep, lanes, idleLanes } = busiest;
  const hasNeighbors = changes.some(({ kind }) => kind === 'otherJobs');
  const [amount, share] = [formatQuantity(bytes, byteUnit), percentText(utilization ?? 0)];
  const load = hasNeighbors
    ? `${amount} of this job's payload in one direction, which uses ${share} of its capacity`
    : `${amount} in one direction, at ${share} payload utilization`;
  const shared = lanes > 1 ? `one of its ${lanes} lanes` : 'it';
  const messages = `${messagesPerStep} messages${hasNeighbors ? ' of all jobs' : ''} share ${shared}`;
  const sharing = isEveryStep ? `${messages} in every step` : `up to ${messages} in a step`;
  return [
    `${isSingle ? 'It' : 'The busiest one'} carries ${load}${(messagesPerStep ?? 0) > 1 ? `, and ${sharing}` : ''}.`,
    ...(idleLanes ? [`The routes use only ${lanes - idleLanes} of its ${lanes} lanes.`] : []),
  ];
}

function otherCables(cause: CableChange, { changes }: Explanation): readonly string[] {
  const all = changes.filter(isCableChange).find(({ kind, selection }) => kind === cause.kind && selection === 'all');
  if (!all || all === cause) return [];
  const subject = cause.kind === 'bandwidth' ? 'Doubling the other cables too' : 'Halving the other latencies too';
  if (timeText(all.time) === timeText(cause.time)) return [`${subject} adds nothing.`];
  return [`${subject} ${all.time > cause.time ? 'is slower:' : 'gives'} ${outcomeOf(all)}.`];
}

const untriedText = (untried: UntriedChange): string =>
  untried.reason === 'refused'
    ? `A change (${untried.kind}) cannot be tried: ${untried.message}.`
    : UNTRIED[untried.reason];
