/** Names cables, changes and amounts in the sentences and the bar chart of an explanation. */
import {
  type Cable,
  type CableChange,
  causesOf,
  type Explanation,
  isCableChange,
  type SettingChange,
} from '../../api/explanation.ts';
import { andList } from '../../base/text/and-list.ts';
import { formatNumber, formatQuantity } from '../../base/units/format.ts';

/** Larger sets of cables are counted instead of listed. */
const MAX_NAMED = 3;
/** A smaller slowdown, as a fraction of the time, appears only in the label of its bar. */
export const NOTICEABLE = 0.01;

export const timeText = (time: number): string => formatQuantity(time, 's');
export const percentText = (share: number): string => `${formatNumber(100 * share, share < 0.995 ? 2 : 3)} %`;
export const countText = (count: number): string => count.toLocaleString('en');
export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const SETTING_WORDS: Readonly<Record<SettingChange['kind'], Record<'label' | 'condition' | 'limit', string>>> = {
  interfaces: {
    label: 'unlimited interfaces',
    condition: 'with unlimited interfaces and the same schedule',
    limit: 'the number of network interfaces',
  },
  reductions: {
    label: 'instant reductions',
    condition: 'with reductions that take no time',
    limit: 'the speed of reductions',
  },
  lockstep: {
    label: '`flow(calls: lockstep)`',
    condition: 'with `flow(calls: lockstep)`',
    limit: 'the order of messages',
  },
  freeCalls: {
    label: '`flow(calls: free)`',
    condition: 'with `flow(calls: free)`',
    limit: 'waiting for the end of each step',
  },
  faults: { label: 'no link faults', condition: 'without link faults', limit: 'link faults' },
  otherJobs: { label: 'no other jobs', condition: 'without the other jobs', limit: 'other jobs' },
};

export const shortName = ({ from, to, links }: Cable): string =>
  `\`${from}\` ${links.length > 1 ? '↔' : '→'} \`${to}\``;

/** The bytes in the busier direction of the busiest of these cables; 0 if they are unknown. */
export const maxBytes = (cables: readonly Cable[]): number =>
  cables.flatMap(({ links }) => links).reduce((most, { bytes }) => Math.max(most, bytes ?? 0), 0);

export const maxUtilization = (cables: readonly Cable[]): number =>
  cables.flatMap(({ links }) => links).reduce((most, { utilization }) => Math.max(most, utilization ?? 0), 0);

/** The cables of `limitingLinks`, busiest first. */
export function limitingCables({ changes, cables }: Explanation): readonly Cable[] {
  const indices = causesOf(changes).find(isCableChange)?.cables ?? [];
  return indices.map((index) => cables[index]).sort((a, b) => maxUtilization([b]) - maxUtilization([a]));
}

/** `25 GB/s, 2 µs, 336 MiB, 97 % utilization` */
export function cableFacts(cable: Cable): string {
  const [{ bytes, utilization, lanes }] = cable.links;
  return [
    `${lanes > 1 ? `${lanes} × ` : ''}${formatQuantity(cable.bandwidth, 'B/s')}`,
    timeText(cable.latency),
    ...(bytes === null ? [] : [formatQuantity(maxBytes([cable]), 'B')]),
    ...(utilization === null ? [] : [`${percentText(maxUtilization([cable]))} utilization`]),
  ].join(', ');
}

export const countLinks = ({ cables }: Explanation): number =>
  cables.flatMap(({ links }) => links).reduce((sum, { lanes }) => sum + lanes, 0);

/** `the 4 busiest cables` */
export function setName({ selection, cables }: CableChange, explanation: Explanation): string {
  const count = countText(cables.length);
  switch (selection) {
    case 'all':
      return `${cables.length === 2 ? 'both' : `all ${count}`} ${cables.length < explanation.cables.length ? 'used ' : ''}cables`;
    case 'insideNodes':
      return `the ${count} cables inside nodes`;
    case 'betweenNodes':
      return `the ${count} cables between nodes`;
    case 'longest':
      return `the ${count} cables with the longest latency`;
    default:
      return `the ${count} ${selection} cables`;
  }
}

/** The cables by their ends if they are few, and otherwise by `setName`. */
export function cablesName(change: CableChange, explanation: Explanation): string {
  const cables = change.cables.map((index) => explanation.cables[index]);
  if (cables.length === 1) {
    const [{ from, to, links }] = cables;
    return links.length > 1 ? `the cable between \`${from}\` and \`${to}\`` : `the link from \`${from}\` to \`${to}\``;
  }
  if (cables.length > MAX_NAMED || change.selection === 'all') return setName(change, explanation);
  return `the cables ${andList(cables.map(shortName))}`;
}
