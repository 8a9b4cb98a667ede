/** The sentence about points that differ only in conditions: the best and the worst result, and where they occur. */
import type { Note } from '../../../api/note.ts';
import { answerNote } from '../../../base/notes/note.ts';
import { counted } from '../../answers/words.ts';
import type { Standings } from '../compare.ts';
import { lastOf, type Ranking } from '../ranking.ts';
import { rankingSentence, shortfallClauses } from './one-ranking.ts';
import { atMost, criterionText, nameOf, namesOf, valueTexts } from './phrases.ts';

export function rangeSentence(ranking: Ranking, standings: Standings): Note {
  const { entries, nLeaders, level } = ranking;
  const { criterion } = standings;
  const [worst, ...overlapping] = lastOf(ranking, standings.compare);
  if (!worst) return rankingSentence(ranking, standings);
  const ends = [entries[0], worst];
  const values = valueTexts(ends, criterion).map((value, i) => `${atMost([ends[i]])}${value}`);
  const best = `${values[0]} with ${nameOf(ends[0], standings)}`;
  const candidates = [worst, ...overlapping].sort((a, b) => a.point - b.point);
  const last = `${values[1]} with ${namesOf(candidates, standings)}${overlapping.length > 0 ? ', whose order is not resolved' : ''}`;
  const tie = ranking.isUnclear ? 'not clearly different from' : 'tied with';
  const tied =
    nLeaders > 1 ? ` (${tie} ${nLeaders === 2 ? nameOf(entries[1], standings) : counted(nLeaders - 1, 'other')})` : '';
  const [from, to] = criterion.better === 'lower' ? [best + tied, last] : [last, best + tied];
  const text = `The ${criterionText(criterion, level)} ranges from ${from} to ${to}${shortfallClauses(ranking, standings)}.`;
  return answerNote('chart/range', text, { best: entries[0].score.value, worst: worst.score.value });
}
