/**
 * The all-reduces of a training run in a log of NCCL's Inspector: the time for each size, and the sequence in a step.
 */

import { median } from 'simple-statistics';
import { FileError } from '../../base/files/file-error.ts';
import { type InspectedCall, readInspectorLog } from './read-inspector-log.ts';
import { repeatingPart } from './repeating-part.ts';

export interface InspectedTraining {
  readonly points: readonly InspectedSize[];
  /** Message sizes of a step in B, in the order in which they are sent; empty if the log has no repeating sequence. */
  readonly step: readonly number[];
}

export interface InspectedSize {
  /** B */
  readonly size: number;
  /** s, median of all all-reduces of this size. */
  readonly time: number;
  readonly nRanks: number;
}

const BEGINS = '{"inspected":';

/** @throws FileError */
export function readInspectedTraining(text: string): InspectedTraining {
  if (text.startsWith(BEGINS)) return JSON.parse(text).inspected;
  const calls = readInspectorLog(text);
  const reducing = calls.filter(({ collective }) => collective === 'allReduce');
  if (reducing.length === 0) {
    const found = [...new Set(calls.map(({ collective }) => `\`${collective}\``))].join(' and ');
    throw new FileError(1, `expected all-reduces, found only ${found}`, 'use the log of a data-parallel training run');
  }
  return { points: pointsOf(reducing), step: stepOf(reducing) };
}

/** Reduces a log to these values for plans, without any data about the machines. */
export function keepOfInspectorLog(text: string): string {
  try {
    return `${BEGINS}${JSON.stringify(readInspectedTraining(text))}}`;
  } catch (error) {
    if (error instanceof FileError) return text;
    throw error;
  }
}

function pointsOf(calls: readonly InspectedCall[]): readonly InspectedSize[] {
  // Early ranks wait for the last one, whose time is that of the operation itself.
  const quickest = new Map<string, InspectedCall>();
  for (const call of calls) {
    const operation = `${call.group} ${call.number}`;
    const known = quickest.get(operation);
    if (!known || call.time < known.time) quickest.set(operation, call);
  }
  return groupsOf([...quickest.values()], ({ size, nRanks }) => `${nRanks} ${size}`)
    .map((group) => ({ size: group[0].size, nRanks: group[0].nRanks, time: median(group.map(({ time }) => time)) }))
    .sort((a, b) => a.nRanks - b.nRanks || a.size - b.size);
}

/** The sequence of one rank, in the group that reduces most. */
function stepOf(calls: readonly InspectedCall[]): readonly number[] {
  const streams = groupsOf(calls, ({ group, rank }) => `${group} ${rank}`);
  const bytes = (stream: readonly InspectedCall[]): number => stream.reduce((sum, { size }) => sum + size, 0);
  const [most] = streams.toSorted((a, b) => bytes(b) - bytes(a));
  return repeatingPart(most.toSorted((a, b) => a.number - b.number).map(({ size }) => size));
}

function groupsOf<T>(items: readonly T[], keyOf: (item: T) => string): readonly (readonly T[])[] {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group) group.push(item);
    else groups.set(keyOf(item), [item]);
  }
  return [...groups.values()];
}
