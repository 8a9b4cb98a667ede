/** The sentence about two numeric conditions: how much each of them matters, and the best result. */
import type { AxisEffect } from '../../../api/comparison.ts';
import { quoted, rounded } from '../../answers/words.ts';
import type { Standings } from '../compare.ts';
import { atMost, criterionText, valueTexts } from './phrases.ts';

export function effectsText(effects: readonly AxisEffect[], { criterion, rankings: [ranking] }: Standings): string {
  const best = ranking.entries.slice(0, 1);
  const value = `${atMost(best)}${valueTexts(best, criterion)[0]}`;
  return `The ${criterionText(criterion, ranking.level)} ${effects.map(effectText).join(', and ')}; the best is ${value}.`;
}

function effectText({ axis, direction, minFactor, maxFactor }: AxisEffect): string {
  if (direction === 'none') return `changes by at most 1 % with ${quoted(axis)}`;
  const factors = new Set([rounded(minFactor), rounded(maxFactor)]);
  return `${direction} with ${quoted(axis)} by a factor of ${[...factors].join(' to ')}`;
}
