/** Says why one of two points is slower, or why they tie. */
import { type Cable, type Change, causesOf, type Explanation, isCableChange, MIN_GAIN } from '../../api/explanation.ts';
import { formatNumber, formatQuantity } from '../../base/units/format.ts';
import {
  cablesName,
  countLinks,
  countText,
  maxBytes,
  maxUtilization,
  percentText,
  SETTING_WORDS,
  shortName,
  timeText,
} from './words.ts';

/** Times and amounts within this fraction of each other count as a tie. */
const TIE = 0.01;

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

const areClose = (a: number, b: number): boolean => Math.abs(a - b) <= TIE * Math.max(a, b);
const nameOf = ({ name }: NamedExplanation): string => `\`${name}\``;
const timesText = (ratio: number): string => `${formatNumber(ratio, 3)} times`;

/** Whether the indices of their cables mean the same. Speeds may differ. */
export const haveSameCables = ({ cables: a }: Explanation, { cables: b }: Explanation): boolean =>
  a.length === b.length && a.every(({ from, to }, index) => from === b[index].from && to === b[index].to);

/** Names are in backticks. */
export function comparisonText(first: NamedExplanation, second: NamedExplanation): string {
  if (areClose(first.time, second.time)) return tieText(first, second);
  const [slow, fast] = first.time > second.time ? [first, second] : [second, first];
  if (fast.time === 0) return `${nameOf(fast)} takes no time.`;
  const times = `${timeText(slow.time)} against ${timeText(fast.time)}`;
  return [
    `${nameOf(slow)} takes ${timesText(slow.time / fast.time)} as long as ${nameOf(fast)}: ${times}.`,
    ...reasonOf(slow, fast),
    ...closingSettings(slow, fast),
    ...(slow.engine === fast.engine ? [] : [`Their engines differ: \`${slow.engine}\` and \`${fast.engine}\`.`]),
  ].join(' ');
}

const hasFittedCosts = ({ untried }: Explanation): boolean => untried.some(({ reason }) => reason === 'fittedCosts');

/** The reason is the kind of change that narrows the gap most. Both points may be limited by something else. */
function reasonOf(slow: NamedExplanation, fast: NamedExplanation): readonly string[] {
  if (hasFittedCosts(slow) !== hasFittedCosts(fast)) {
    const fitted = nameOf(hasFittedCosts(slow) ? slow : fast);
    return [`Only ${fitted} includes the fitted costs of a library; \`fidelity ncclCosts\` gives them to both.`];
  }
  const saving = ({ time, changes }: Explanation, kind: Change['kind']): number =>
    Math.max(0, ...changes.filter((change) => change.kind === kind).map((change) => time - change.time));
  const narrowing = ({ kind }: Change): number => saving(slow, kind) - saving(fast, kind);
  const reason = slow.changes
    .filter((change) => narrowing(change) > MIN_GAIN * (slow.time - fast.time))
    .sort((a, b) => narrowing(b) - narrowing(a) || Number(b.isCause) - Number(a.isCause) || b.gain - a.gain)
    .at(0);
  if (!reason) return ['No change that was tried explains the gap.'];
  const lead = reason === causesOf(slow.changes)[0] ? 'It is limited by' : 'The gap depends most on';
  return [`${lead} ${limitName(reason, slow)}.`, ...differences(reason, slow, fast)];
}

function limitName(cause: Change, explanation: Explanation): string {
  if (!isCableChange(cause)) return SETTING_WORDS[cause.kind].limit;
  return `the ${cause.kind} of ${cablesName(cause, explanation)}`;
}

function tieText(first: NamedExplanation, second: NamedExplanation): string {
  const times = [...new Set([first.time, second.time].map(timeText))];
  const verdict = times.length > 1 ? `tie within ${percentText(TIE)}, at ${times.join(' and ')}` : `tie at ${times[0]}`;
  const tie = `${nameOf(first)} and ${nameOf(second)} ${verdict}`;
  const [a, b] = [first, second].map(({ changes }) => causesOf(changes).at(0));
  if (!a || !b) return `${tie}.`;
  const [ofFirst, ofSecond] = [cablesOf(a, first), cablesOf(b, second)];
  const [bytes, otherBytes] = [ofFirst, ofSecond].map(maxBytes);
  const hasEqualLoad = a.kind === 'bandwidth' && b.kind === a.kind && bytes > 0 && areClose(bytes, otherBytes);
  const load = hasEqualLoad ? ` Each sends up to ${formatQuantity(bytes, 'B')} over a limiting link.` : '';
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
  if (!isCableChange(cause)) return [];
  const own = cablesOf(cause, slow);
  const isSameNetwork = haveSameCables(slow, fast);
  const rival = isSameNetwork ? cause : fast.changes.find(({ kind, isCause }) => isCause && kind === cause.kind);
  const others = cablesOf(rival, fast);
  const where = isSameNetwork ? `under ${nameOf(fast)}` : `on the cables that limit ${nameOf(fast)}`;
  const hasOneSpeed = (cables: readonly Cable[]): boolean => new Set(cables.map((one) => one[cause.kind])).size === 1;
  const speeds =
    isSameNetwork || [own, others].every(hasOneSpeed) ? speedDifference(cause.kind, own, others, where) : [];
  if (cause.kind === 'latency') {
    const hasMoreSteps = slow.nSteps !== null && fast.nSteps !== null && slow.nSteps > fast.nSteps;
    return [
      ...speeds,
      ...(hasMoreSteps ? [`It has ${slow.nSteps} steps, and ${nameOf(fast)} has ${fast.nSteps}.`] : []),
    ];
  }
  const isCounted = others.length > 0 && [...own, ...others].every(({ links }) => links[0].bytes !== null);
  return [...speeds, ...(isCounted ? loadDifference(own, others, where) : []), ...idleDifference(slow, fast)];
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

function loadDifference(own: readonly Cable[], others: readonly Cable[], where: string): readonly string[] {
  const [bytes, otherBytes] = [own, others].map(maxBytes);
  const subject = own.length === 1 ? 'This cable carries' : 'These cables carry up to';
  const load = `${subject} ${formatQuantity(bytes, 'B')} in one direction`;
  if (otherBytes === 0) return [`${load}, and nothing ${where}.`];
  const unequal = bytes > otherBytes ? `${timesText(bytes / otherBytes)} as much as` : 'less than';
  const amount = areClose(bytes, otherBytes) ? 'as much as' : unequal;
  const [used, otherUsed] = [own, others].map(maxUtilization);
  const waits = `The utilization there reaches only ${percentText(used)}, against ${percentText(otherUsed)}.`;
  return [`${load}, ${amount} ${where}.`, ...(used < (1 - MIN_GAIN) * otherUsed ? [waits] : [])];
}

function idleDifference(slow: NamedExplanation, fast: NamedExplanation): readonly string[] {
  const [own, other] = [slow.idleLinks?.length, fast.idleLinks?.length];
  if (own === undefined || other === undefined || own <= other || !haveSameCables(slow, fast)) return [];
  const idle = `${countText(own)} of ${countText(countLinks(slow))} directed links idle`;
  return [`${nameOf(slow)} leaves ${idle}, and ${nameOf(fast)} ${other === 0 ? 'none' : countText(other)}.`];
}

/** The settings that alone would close at least half of the gap. */
function closingSettings(slow: NamedExplanation, fast: NamedExplanation): readonly string[] {
  return slow.changes.flatMap((change) =>
    isCableChange(change) || change.time > (slow.time + fast.time) / 2
      ? []
      : [`${nameOf(slow)} takes ${timeText(change.time)} ${SETTING_WORDS[change.kind].condition}.`],
  );
}
