/** Says why one of two points is slower, or why they tie. */
import {
  type Cable,
  type CableChange,
  type Change,
  causesOf,
  type Explanation,
  isCableChange,
  MIN_GAIN,
} from '../../api/explanation.ts';
import { andList } from '../../base/text/and-list.ts';
import { formatNumber, formatQuantity } from '../../base/units/format.ts';
import { areEqual } from '../comparison/verdict.ts';
import { type GapReason, gapReason, haveSameCables } from './gap-reason.ts';
import {
  byteUnitOf,
  cablesName,
  countLinks,
  countNics,
  countText,
  isLimit,
  maxBytes,
  maxUtilization,
  percentText,
  SETTING_WORDS,
  shortName,
  timeText,
  wholeLevels,
} from './words.ts';

/** `name` tells the point from the other one. */
export type NamedExplanation = Explanation & { readonly name: string };

/** One axis value of a point, as text. */
export interface AxisText {
  readonly name: string;
  readonly text: string;
  /** Whether the text is understood without the name of its axis, as a kind is. */
  readonly standsAlone: boolean;
}

/** Names a point by the values in which it differs from the other one. */
export function distinctName(own: readonly AxisText[], other: readonly AxisText[]): string {
  const differing = own.filter(({ text }, index) => text !== other[index]?.text);
  return (differing.length > 0 ? differing : own)
    .map(({ name, text, standsAlone }) => (standsAlone ? text : `${name} = ${text}`))
    .join(', ');
}

const nameOf = ({ name }: NamedExplanation): string => `\`${name}\``;
const timesText = (ratio: number): string => `${formatNumber(ratio, 3)} times`;

/** Names are in backticks. */
export function comparisonText(first: NamedExplanation, second: NamedExplanation): string {
  if (areEqual(first.time, second.time)) return tieText(first, second);
  const [slow, fast] = first.time > second.time ? [first, second] : [second, first];
  if (fast.time === 0) return `${nameOf(fast)} takes no time.`;
  const times = `${timeText(slow.time)} against ${timeText(fast.time)}`;
  return [
    `${nameOf(slow)} takes ${timesText(slow.time / fast.time)} as long as ${nameOf(fast)}: ${times}.`,
    ...reasonOf(slow, fast),
  ].join(' ');
}

const hasFittedCosts = ({ untried }: Explanation): boolean => untried.some(({ reason }) => reason === 'fittedCosts');

/** Without a change that closes the gap, only facts are stated. */
function reasonOf(slow: NamedExplanation, fast: NamedExplanation): readonly string[] {
  const reason = gapReason(slow, fast);
  if (!reason) {
    const fitted = [slow, fast].filter(hasFittedCosts);
    return [
      'No change that was tried closes much of the gap.',
      ...idleDifference(slow, fast),
      ...stepDifference(slow, fast),
      ...(fitted.length === 1 ? [`Only ${nameOf(fitted[0])} includes the fitted costs of a library.`] : []),
      ...(slow.engine === fast.engine ? [] : [`Their engines differ: \`${slow.engine}\` and \`${fast.engine}\`.`]),
    ];
  }
  const isOnlyFitted = reason.change.kind === 'overhead' && !hasFittedCosts(fast);
  const fitted = `Only ${nameOf(slow)} includes the fitted costs of a library; \`fidelity ncclCosts\` gives them to both.`;
  return [reasonText(reason, slow), ...(isOnlyFitted ? [fitted] : differences(reason.change, slow, fast))];
}

function reasonText({ change, otherTime }: GapReason, slow: Explanation): string {
  const [own, other] = [change.time, otherTime].map(timeText);
  const times = own === other ? `both take ${own}` : `they take ${own} and ${other}`;
  if (!isCableChange(change)) {
    const { limit, condition } = SETTING_WORDS[change.kind];
    return `The gap comes from ${limit}: ${condition}, ${times}.`;
  }
  const factor = change.kind === 'bandwidth' ? 'twice' : 'half';
  return `The gap comes from the ${change.kind} of ${changedInBoth(change, slow)}: with ${factor} as much, ${times}.`;
}

/** A change of whole levels includes their cables that only the faster point uses. */
function changedInBoth(change: CableChange, slow: Explanation): string {
  if (change.selection === 'all') return 'the cables';
  const levels = wholeLevels(change, slow);
  const isSingle = slow.cables.filter(({ level }) => levels?.includes(level)).length === 1;
  return levels && !isSingle ? `the ${andList(levels.map((level) => `${level}s`))}` : cablesName(change, slow);
}

function limitName(cause: Change, explanation: Explanation): string {
  if (!isCableChange(cause)) return SETTING_WORDS[cause.kind].limit;
  return `the ${cause.kind} of ${cablesName(cause, explanation)}`;
}

function tieText(first: NamedExplanation, second: NamedExplanation): string {
  const times = [...new Set([first.time, second.time].map(timeText))];
  const tie = `${nameOf(first)} and ${nameOf(second)} tie at ${times.join(' and ')}`;
  const [a, b] = [first, second].map(({ changes }) => causesOf(changes).at(0));
  if (!a || !b || !isLimit(a, first) || !isLimit(b, second)) return `${tie}.`;
  const [ofFirst, ofSecond] = [cablesOf(a, first), cablesOf(b, second)];
  const [bytes, otherBytes] = [ofFirst, ofSecond].map(maxBytes);
  const hasEqualLoad = a.kind === 'bandwidth' && b.kind === a.kind && bytes > 0 && areEqual(bytes, otherBytes);
  const load = hasEqualLoad
    ? ` Each sends up to ${formatQuantity(bytes, byteUnitOf(first, second))} over a limiting link.`
    : '';
  const keyOf = (cables: readonly Cable[]): string => JSON.stringify(cables.map(({ from, to }) => [from, to]));
  const inSecond = new Set(ofSecond.map((cable) => keyOf([cable])));
  const common = a.kind === b.kind && ofFirst.find((cable) => inSecond.has(keyOf([cable])));
  if (common && keyOf(ofFirst) !== keyOf(ofSecond))
    return `${tie}. Both are limited by the ${a.kind} of cables that include ${shortName(common)}.${load}`;
  if (a.kind !== b.kind || keyOf(ofFirst) !== keyOf(ofSecond))
    return `${tie}, although their limits differ: ${limitName(a, first)}, and ${limitName(b, second)}.${load}`;
  const limit = isCableChange(a) ? `the ${a.kind} of the same links: ${cablesName(a, first)}` : limitName(a, first);
  return `${tie}. Both are limited by ${limit}.${load}`;
}

const cablesOf = (change: Change | undefined, { cables }: Explanation): readonly Cable[] =>
  change && isCableChange(change) ? change.cables.map((index) => cables[index]) : [];

/** How the faster point differs in what limits the slower one. */
function differences(cause: Change, slow: NamedExplanation, fast: NamedExplanation): readonly string[] {
  if (cause.kind === 'channels') return idleNics(slow);
  if (!isCableChange(cause)) return [];
  const own = cablesOf(cause, slow);
  const isSameNetwork = haveSameCables(slow, fast);
  const rival = isSameNetwork ? cause : fast.changes.find(({ kind, isCause }) => isCause && kind === cause.kind);
  const levels = isSameNetwork ? undefined : wholeLevels(cause, slow);
  const inLevels = fast.cables.filter(({ level }) => levels?.includes(level));
  const others = inLevels.length > 0 ? inLevels : cablesOf(rival, fast);
  const where =
    isSameNetwork || inLevels.length > 0 ? `under ${nameOf(fast)}` : `on the cables that limit ${nameOf(fast)}`;
  const hasOneSpeed = (cables: readonly Cable[]): boolean => new Set(cables.map((one) => one[cause.kind])).size === 1;
  const speeds =
    isSameNetwork || [own, others].every(hasOneSpeed) ? speedDifference(cause.kind, own, others, where) : [];
  if (cause.kind === 'latency') return [...speeds, ...stepDifference(slow, fast)];
  const isCounted = others.length > 0 && [...own, ...others].every(({ links }) => links[0].bytes !== null);
  return [
    ...speeds,
    ...(isCounted ? loadDifference(own, others, where, byteUnitOf(slow, fast)) : []),
    ...idleDifference(slow, fast),
  ];
}

function speedDifference(
  kind: 'bandwidth' | 'latency',
  own: readonly Cable[],
  others: readonly Cable[],
  where: string,
): readonly string[] {
  const [a, b] = [own, others].map((cables) => {
    const values = cables
      .map(({ latency, links, bandwidth }) => (kind === 'latency' ? latency : links[0].lanes * bandwidth))
      .sort((x, y) => x - y);
    const ends = [values[0], values[values.length - 1]];
    return [...new Set(ends.map((value) => formatQuantity(value, kind === 'latency' ? 's' : 'B/s')))].join(' to ');
  });
  return a === b ? [] : [`That ${kind} is ${a}, against ${b} ${where}.`];
}

function loadDifference(
  own: readonly Cable[],
  others: readonly Cable[],
  where: string,
  byteUnit: string,
): readonly string[] {
  const [bytes, otherBytes] = [own, others].map(maxBytes);
  const subject = own.length === 1 ? 'This cable carries' : 'These cables carry up to';
  const load = `${subject} ${formatQuantity(bytes, byteUnit)} in one direction`;
  if (otherBytes === 0) return [`${load}, and nothing ${where}.`];
  const unequal = bytes > otherBytes ? `${timesText(bytes / otherBytes)} as much as` : 'less than';
  const amount = areEqual(bytes, otherBytes) ? 'as much as' : unequal;
  const [used, otherUsed] = [own, others].map(maxUtilization);
  const waits = `The payload utilization there reaches only ${percentText(used)}, against ${percentText(otherUsed)}.`;
  return [`${load}, ${amount} ${where}.`, ...(used < (1 - MIN_GAIN) * otherUsed ? [waits] : [])];
}

function idleDifference(slow: NamedExplanation, fast: NamedExplanation): readonly string[] {
  const [own, other] = [slow.idleLinks?.length, fast.idleLinks?.length];
  if (own === undefined || other === undefined || own <= other || !haveSameCables(slow, fast)) return [];
  const idle = `${countText(own)} of ${countText(countLinks(slow))} directed links idle`;
  return [`${nameOf(slow)} leaves ${idle}, and ${nameOf(fast)} ${other === 0 ? 'none' : countText(other)}.`];
}

function idleNics(slow: NamedExplanation): readonly string[] {
  const { nNics, nSending } = countNics(slow);
  if (nSending === 0 || nSending === nNics) return [];
  return [`${nameOf(slow)} sends through ${countText(nSending)} of ${countText(nNics)} NICs.`];
}

function stepDifference(slow: NamedExplanation, fast: NamedExplanation): readonly string[] {
  const hasMore = slow.nSteps !== null && fast.nSteps !== null && slow.nSteps > fast.nSteps;
  return hasMore ? [`${nameOf(slow)} has ${slow.nSteps} steps, and ${nameOf(fast)} has ${fast.nSteps}.`] : [];
}
