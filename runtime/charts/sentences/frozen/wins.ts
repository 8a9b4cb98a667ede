/** Puts the leaders at the values of an axis into words: `multitree is fastest up to 4 MiB, then nccl`. */

import type { Quantity } from '../../../api/comparison.ts';
import type { Note } from '../../../api/note.ts';
import { answerNote } from '../../../base/notes/note.ts';
import { shownUnit } from '../../../base/units/format.ts';
import { groupLabel } from '../../drawing/drawn-axes.ts';
import { looksLikeValueOf, shortLabels } from '../../drawing/short-labels.ts';
import { quoted } from '../words.ts';

/** Sentences with more ranges are hard to read. */
const MAX_RANGES = 3;

/** A value of x with the candidates that lead there. Only a sole leader with a rival wins it. */
export interface Contest {
  readonly x: number | string;
  readonly leaders: readonly string[];
  readonly hasRivals: boolean;
}

/** `words` say that a candidate is best. `undefined` if none of `names` ever wins. `x` has no label if it is unknown. */
export function describeWins(
  all: readonly Contest[],
  names: readonly string[],
  x: Quantity,
  words: string,
  plural = x.label ? `values of ${x.label}` : 'series',
): Note | undefined {
  const isOrdered = all.every((contest) => typeof contest.x === 'number');
  const contests = all.filter(({ hasRivals }) => hasRivals);
  const scores = names.map((name) => ({ name, nWins: winsOf(name, contests) })).sort((a, b) => b.nWins - a.nWins);
  const { name, nWins } = scores[0] ?? { name: '', nWins: 0 };
  if (nWins === 0) return undefined;
  if (all.length === 1) return answerNote('chart/best', `${quoted(name)} ${words}.`);
  const preposition = x.label ? 'at' : 'in';
  if (nWins === all.length) return winsNote(`${quoted(name)} ${words} ${preposition} every ${x.label || 'series'}.`, x);
  if (isOrdered && contests.length === 1) {
    const place = `${x.label} = ${groupLabel(contests[0].x, shownUnit(x))}`;
    return winsNote(`${quoted(name)} ${words} at ${place}, the only value with several results.`, x);
  }
  const needsLabel = x.unit === '' || names.some((one) => looksLikeValueOf(one, x));
  // The first range begins at the lowest x, so that must have rivals.
  const [lowest] = all.toSorted((a, b) => Number(a.x) - Number(b.x));
  const ranges =
    isOrdered &&
    contests.includes(lowest) &&
    inRanges(
      contests.toSorted((a, b) => Number(a.x) - Number(b.x)),
      x,
      words,
      needsLabel,
    );
  const nAlone = all.length - contests.length;
  const alone =
    nAlone > 0 ? `; ${nAlone} of ${all.length} ${plural} ${nAlone === 1 ? 'has' : 'have'} only one result` : '';
  if (ranges) return answerNote('chart/ranges', `${ranges}${alone}.`);
  const named = contests.length === all.length && !isOrdered && byName(contests, x, words);
  if (named) return winsNote(named, x);
  const values = `${contests.length < all.length ? 'compared ' : ''}${plural}`;
  const head = `${quoted(name)} ${words} ${preposition} ${nWins} of ${contests.length} ${values}`;
  const nTies = contests.filter((contest) => contest.leaders.includes(name)).length - nWins;
  const tied = nTies > 0 ? `, and is tied ${preposition} ${nTies}` : '';
  const [, next] = scores;
  return winsNote(
    `${head}${tied}${next?.nWins > 0 ? `; ${quoted(next.name)} wins ${preposition} ${next.nWins}` : ''}.`,
    x,
  );
}

/** A sentence that counts the wins over an axis. */
export const winsNote = (text: string, { label }: Quantity): Note => answerNote('chart/wins', text, { axis: label });

/** `a is fastest at alg = ring; b at alg = tree`, if the axis has only a few labels. */
function byName(contests: readonly Contest[], { label }: Quantity, words: string): string | undefined {
  if (contests.length > MAX_RANGES || label === '') return undefined;
  const values = shortLabels(contests.map((contest) => String(contest.x)));
  if (values.some((value) => /[,=]/.test(value))) return undefined;
  const winners = contests.map((contest) => (contest.leaders.length === 1 ? contest.leaders[0] : undefined));
  const placesOf = (winner: string | undefined): string => {
    const won = values.filter((_, i) => winners[i] === winner);
    return `at ${label} = ${won.map(quoted).join(' and ')}`;
  };
  const clauses = [...new Set(winners)]
    .filter((name) => name !== undefined)
    .map((name, i) => `${quoted(name)} ${i === 0 ? `${words} ` : ''}${placesOf(name)}`);
  const tie = winners.includes(undefined) ? `, with a tie ${placesOf(undefined)}` : '';
  return `${clauses.join('; ')}${tie}.`;
}

const winsOf = (name: string, contests: readonly Contest[]): number =>
  contests.filter((contest) => contest.leaders.length === 1 && contest.leaders[0] === name).length;

/** Each range belongs to a series that leads all of it, and wins there at least once. The last one can be shared. */
function inRanges(contests: readonly Contest[], x: Quantity, words: string, needsLabel: boolean): string | undefined {
  const placeOf = (contest: Contest): string =>
    `${needsLabel ? `${x.label} = ` : ''}${groupLabel(contest.x, shownUnit(x))}`;
  const ranges: { readonly name: string; readonly own: readonly Contest[] }[] = [];
  for (let rest = contests; rest.length > 0; ) {
    if (ranges.length === MAX_RANGES) return undefined;
    const name = rest.find((contest) => contest.leaders.length === 1)?.leaders[0];
    if (name === undefined) {
      const tied = rest[0].leaders.filter((one) => rest.every((contest) => contest.leaders.includes(one)));
      if (tied.length < 2) return undefined;
      ranges.push({ name: tied.map(quoted).join(' and '), own: rest });
      break;
    }
    const end = rest.findIndex((contest) => !contest.leaders.includes(name));
    const own = end < 0 ? rest : rest.slice(0, end);
    if (winsOf(name, own) === 0) return undefined;
    ranges.push({ name: quoted(name), own });
    rest = rest.slice(own.length);
  }
  if (ranges.length < 2) return undefined;
  const extentOf = (own: readonly Contest[]): string =>
    `${own.length > 1 ? 'up to' : 'at'} ${placeOf(own[own.length - 1])}`;
  const [first] = ranges;
  const last = ranges[ranges.length - 1];
  const middle = ranges.slice(1, -1).map(({ name, own }) => `, ${name} ${extentOf(own)}`);
  const start = last.own.length > 1 ? `from ${placeOf(last.own[0])} on` : extentOf(last.own);
  const end = ranges[ranges.length - 2].own.length > 1 ? `then ${last.name}` : `and ${last.name} ${start}`;
  const head = `${first.name} ${words} ${extentOf(first.own)}${middle.join('')}, ${end}`;
  const ties = contests.filter((contest) => contest.leaders.length > 1);
  if (ties.length > 1) return `${head}, with ties at ${ties.length} of ${contests.length} values`;
  return ties.length > 0 ? `${head}, with a tie at ${placeOf(ties[0])}` : head;
}
