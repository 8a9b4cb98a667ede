/** The sentence about points that differ only in conditions: the best and the worst result, and where they occur. */
import type { Note } from '../../../api/note.ts';
import { answerNote } from '../../../base/notes/note.ts';
import { counted } from '../../answers/words.ts';
import type { Standings } from '../compare.ts';
import { isComplete, type Ranking } from '../ranking.ts';
import { rankingSentence, shortfallClauses } from './one-ranking.ts';
import { atMost, criterionText, nameOf, valueTexts } from './phrases.ts';

export function rangeSentence(ranking: Ranking, standings: Standings): Note {
  const { entries, nLeaders, level } = ranking;
  const { criterion } = standings;
  const worst = entries.findLast((entry, i) => i >= nLeaders && isComplete(entry));
  if (!worst) return rankingSentence(ranking, standings);
  const ends = [entries[0], worst];
  const [best, last] = valueTexts(ends, criterion).map(
    (value, i) => `${atMost([ends[i]])}${value} with ${nameOf(ends[i], standings)}`,
  );
  const tie = ranking.isUnclear ? 'not clearly different from' : 'tied with';
  const tied =
    nLeaders > 1 ? ` (${tie} ${nLeaders === 2 ? nameOf(entries[1], standings) : counted(nLeaders - 1, 'other')})` : '';
  const [from, to] = criterion.better === 'lower' ? [best + tied, last] : [last, best + tied];
  const text = `The ${criterionText(criterion, level)} ranges from ${from} to ${to}${shortfallClauses(ranking, standings)}.`;
  return answerNote('chart/range', text, { best: entries[0].score.value, worst: worst.score.value });
}
