/** The two lists of a training's explanation as bar charts, and the results of its other changes. */
import {
  CHANGE_LISTS,
  type ChangeList,
  type TrainingChange,
  type TrainingExplanation,
  type TrainingOutcome,
} from '../../../api/training-explanation.ts';
import type { ChangeBar } from '../change-bars.ts';
import { timeText } from '../words.ts';
import { changeName, formatLoss, listed, shortfallText, stepsText } from './training-text.ts';

const TITLES: Readonly<Record<ChangeList, string>> = { faster: 'Faster steps', learning: 'Steps that learn more' };

export interface BarList {
  readonly title: string;
  readonly bars: readonly ChangeBar[];
}

type Quantity = 'time' | 'time per step' | 'steps' | 'loss';

/** Empty lists are omitted. */
export function trainingBars(explanation: TrainingExplanation): readonly BarList[] {
  return CHANGE_LISTS.flatMap((list) => {
    const changes = listed(explanation, list);
    if (changes.length === 0) return [];
    const quantity = quantityOf(list, explanation);
    const bars: ChangeBar[] = [
      { ...measure(explanation, quantity, explanation), label: 'unchanged', role: 'reference' },
      ...changes.map(
        (change, index): ChangeBar => ({
          ...measure(change, quantity, explanation),
          label: changeName(change),
          role: index === 0 ? 'cause' : 'change',
          source: change.source,
        }),
      ),
    ];
    return [{ title: `${TITLES[list]} (${quantity === 'loss' ? `final ${explanation.metric}` : quantity})`, bars }];
  });
}

function quantityOf(list: ChangeList, explanation: TrainingExplanation): Quantity {
  if (list === 'faster') return explanation.hasTimeBudget && !explanation.hasTarget ? 'time per step' : 'time';
  return listed(explanation, list).some(({ nReached }) => nReached > 0) ? 'steps' : 'loss';
}

/** The effect is what the bar does not show: the loss beside a time, and the time beside a loss. */
function measure(
  outcome: TrainingOutcome,
  quantity: Quantity,
  { metric, hasTarget }: TrainingExplanation,
): Pick<ChangeBar, 'value' | 'valueText' | 'effect'> {
  const { steps, time, loss, nDiverged } = outcome;
  const shortfall = shortfallText(outcome, hasTarget);
  if (shortfall && nDiverged > 0) return { value: 0, valueText: shortfall, effect: '' };
  const lossText = loss === null ? '' : `${metric} ${formatLoss(loss)}`;
  const missed = shortfall && `${shortfall}, ${lossText}`;
  const duration = time ? timeText(time) : '';
  if (quantity === 'steps') return { value: steps, valueText: stepsText(steps), effect: missed ?? duration };
  if (quantity === 'loss')
    return { value: Math.abs(Number(loss)), valueText: formatLoss(Number(loss)), effect: duration };
  const value = Number(time) / (quantity === 'time' ? 1 : steps);
  return { value, valueText: timeText(value), effect: missed ?? (hasTarget ? stepsText(steps) : lossText) };
}

/** `128.6 s, loss 0.78 (seed 2)`, for a change that is in no list. */
export function resultText(change: TrainingChange, explanation: TrainingExplanation): string {
  const { time, steps, loss, runs, nDiverged, nReached } = change;
  const numbers = [
    time && timeText(time),
    (nReached > 0 || steps !== explanation.steps) && stepsText(steps),
    loss !== null && nReached < runs.length && `${explanation.metric} ${formatLoss(loss)}`,
  ];
  const facts = [shortfallText(change, explanation.hasTarget), ...(nDiverged > 0 ? [] : numbers)];
  return `${facts.filter(Boolean).join(', ')} (${runs.length === 1 ? `seed ${runs[0].seed}` : `${runs.length} seeds`})`;
}
