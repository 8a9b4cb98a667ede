/** Joins the words of a sentence together with what they assert, so that neither can be left out alone. */

import type { Statement } from '../../../api/statement.ts';
import { andList } from '../../../base/text/and-list.ts';
import type { Standings } from '../compare.ts';
import type { Entry, Ranking } from '../ranking.ts';
import { leadersOf } from '../ranking.ts';
import { hasEqualLeaders, isUpperBound, valueTexts } from './phrases.ts';

export interface Clause {
  readonly text: string;
  readonly statements: readonly Statement[];
}

export type Words = Clause | string;

/** The rows have all values, so a large sweep states only its first points and conditions. */
export const MAX_STATED = 32;

const textOf = (words: Words): string => (typeof words === 'string' ? words : words.text);
const statementsOf = (words: Words): readonly Statement[] => (typeof words === 'string' ? [] : words.statements);

/** A tag for templates whose parts can be clauses. */
export const say = (texts: TemplateStringsArray, ...parts: readonly Words[]): Clause => ({
  text: String.raw({ raw: texts }, ...parts.map(textOf)),
  statements: parts.flatMap(statementsOf),
});

/** Without a separator, it is a list such as `a, b and c`. */
export const joined = (parts: readonly Words[], separator?: string): Clause => ({
  text: separator === undefined ? andList(parts.map(textOf)) : parts.map(textOf).join(separator),
  statements: parts.flatMap(statementsOf),
});

export const stating = (text: string, ...statements: readonly Statement[]): Clause => ({ text, statements });

/** One ranking, with the standings that it belongs to. */
export interface Contest {
  readonly standings: Standings;
  readonly ranking: Ranking;
}

export const onlyContest = (standings: Standings): Contest => ({ standings, ranking: standings.rankings[0] });

export function statementOf(
  { standings: { criterion, field }, ranking: { level } }: Contest,
  kind: Statement['kind'],
  entries: readonly Entry[],
  { value, bound, axis }: Pick<Statement, 'value' | 'bound' | 'axis'> = {},
): Statement {
  return {
    kind,
    criterion,
    ...(level !== undefined && { level }),
    points: entries.slice(0, MAX_STATED).map(({ point }) => field.valuesOf(point)),
    ...(field.layout && { conditions: field.conditions }),
    ...(Number.isFinite(value) && { value }),
    ...(bound && { bound }),
    ...(axis && { axis }),
  };
}

/** The value of each entry. `criterion` can change how they are printed. */
export function statedValues(
  contest: Contest,
  entries: readonly Entry[],
  criterion = contest.standings.criterion,
): readonly Clause[] {
  return valueTexts(entries, criterion).map((text, i) => {
    const { score } = entries[i];
    const bound = score.shortfall ? 'lower' : isUpperBound(score) ? 'upper' : undefined;
    return stating(text, statementOf(contest, 'value', [entries[i]], { value: score.value, bound }));
  });
}

export const ratioStatement = (contest: Contest, from: Entry, to: Entry): Statement =>
  statementOf(contest, 'ratio', [from, to], { value: to.score.value / from.score.value });

/** That these leaders, of which the first has the best mean, are equal, within 1 %, or not told apart. */
export function tieStatement(contest: Contest, leaders = leadersOf(contest.ranking)): Statement {
  if (contest.ranking.isUnclear) return statementOf(contest, 'unclear', leaders);
  return statementOf(contest, 'near', leaders, { value: hasEqualLeaders(contest.ranking) ? 0 : 0.01 });
}

/** One text if the values look alike. */
export function distinctValues(values: readonly Clause[], separator?: string): Clause {
  const whole = joined(values, separator);
  return values.every(({ text }) => text === values[0].text) ? { ...whole, text: values[0].text } : whole;
}
