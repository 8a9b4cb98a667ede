/** The bar chart of an explanation: the time of the run, its time after each change, and the lower bound. */
import { type Change, type Explanation, isCableChange, type SourceLine } from '../../api/explanation.ts';
import { NOTICEABLE, percentText, SETTING_WORDS, setName, shortName, timeText } from './words.ts';

export const BARS_TITLE = 'Each change alone; gains do not add up';

export interface ChangeBar {
  /** Names are in backticks. */
  readonly label: string;
  /** The length of the bar. */
  readonly value: number;
  readonly valueText: string;
  /** `saves 50 %`; empty if the bar is no change. */
  readonly effect: string;
  readonly role: 'reference' | 'cause' | 'change' | 'slower';
  readonly source?: SourceLine;
}

export function changeBars(explanation: Explanation): readonly ChangeBar[] {
  const { time, lowerBound, changes } = explanation;
  const reference = (label: string, value: number): ChangeBar => ({
    label,
    value,
    valueText: timeText(value),
    effect: '',
    role: 'reference',
  });
  return [
    reference('unchanged', time),
    ...changes.map((change) => ({
      label: labelOf(change, explanation),
      value: change.time,
      valueText: timeText(change.time),
      effect: effectOf(change),
      role: roleOf(change),
    })),
    ...(lowerBound ? [reference('lower bound, unchanged', lowerBound)] : []),
  ];
}

function labelOf(change: Change, explanation: Explanation): string {
  if (!isCableChange(change)) return SETTING_WORDS[change.kind].label;
  const { kind, cables, algorithm } = change;
  const name = cables.length === 1 ? shortName(explanation.cables[cables[0]]) : setName(change, explanation);
  return `${kind === 'bandwidth' ? '2 × bandwidth' : '½ latency'}: ${name}${algorithm ? `, using \`${algorithm}\`` : ''}`;
}

function effectOf({ gain }: Change): string {
  if (gain === 0) return 'no effect';
  const amount = Math.abs(gain) < 0.001 ? '< 0.1 %' : percentText(Math.abs(gain));
  return gain > 0 ? `saves ${amount}` : `${amount} slower`;
}

function roleOf({ gain, isCause }: Change): ChangeBar['role'] {
  if (isCause) return 'cause';
  return gain <= -NOTICEABLE ? 'slower' : 'change';
}
