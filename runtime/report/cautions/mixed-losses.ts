/** Warns if an answer ranks losses of different kinds, such as a squared error and a cross-entropy. */

import { warningNote } from '../../base/notes/note.ts';
import { comparedPoints } from '../answers/contests.ts';
import { quoted } from '../answers/words.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import type { FinishedPoint } from '../results/finished-points.ts';
import { defineCaution } from './caution.ts';

const LOSS = /^(?:loss|testLoss|validationLoss|ownLoss|suboptimality)$/;

const kindOf = ({ runs }: FinishedPoint): string | undefined => runs[0]?.lossKind;

const SQUARED = ['squared error', 'summed squared error'];
const QUADRATIC = 'loss that grows like the squared error';
const REGRESSION = [
  ...SQUARED,
  QUADRATIC,
  'squared error without the factor 1/2',
  'loss that grows like the absolute error',
];

const ofStandardized = (kind: string): string => `${kind} of standardized labels`;

/** The kinds that a written loss can have, of which only its labels and perhaps its growth are known. */
const POSSIBLE: Readonly<Record<string, readonly string[]>> = {
  'regression loss': REGRESSION,
  [ofStandardized('regression loss')]: REGRESSION.map(ofStandardized),
  [QUADRATIC]: SQUARED,
  [ofStandardized(QUADRATIC)]: SQUARED.map(ofStandardized),
  'classification loss': ['cross-entropy', 'summed cross-entropy', 'squared error of one-hot labels'],
};

const areAlike = (a: string, b: string): boolean =>
  a === b || Boolean(POSSIBLE[a]?.includes(b) || POSSIBLE[b]?.includes(a));

export const mixedLosses = defineCaution({
  find(reported, verdict) {
    if (new Set(reported.tried.flatMap((point) => kindOf(point) ?? [])).size < 2) return undefined;
    for (const ranking of comparedPoints(reported, verdict, (label) => LOSS.test(label))) {
      const [first, ...others] = ranking.filter(kindOf);
      const other = others.find((point) => !areAlike(kindOf(first) as string, kindOf(point) as string));
      if (other) return [first, other];
    }
    return undefined;
  },
  word(points, { study }) {
    const [first, other] = namesOfPoints(points, study.results).map(quoted);
    const [own, others] = points.map(kindOf) as [string, string];
    const text = `These losses are not comparable: ${first} has a ${own}, and ${other} a ${others}. Give both the same loss and labels, as with \`labels: real\`, or compare another metric.`;
    return warningNote('training/mixed-losses', text, { first: own, other: others });
  },
  place: () => 'beside',
});
