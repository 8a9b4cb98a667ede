/** Collects the displays that the columns and `measure` lines of an experiment state, and reports contradictions. */
import { type Display, displayByName } from '../../../runtime/api/display.ts';
import * as ast from '../../generated/ast.ts';
import type { Context } from '../context.ts';
import { code, simpleError } from '../issues.ts';
import { measuresOf } from '../methods/elaborate-body-measure.ts';
import { statedTraits } from '../values/stated-traits.ts';

const SHOWN_AS: Readonly<Record<Display, string>> = {
  percent: 'a percentage',
  dollars: 'dollars',
  number: 'a plain number',
};

/** By name. A column hides a `measure` of its name, even if it states no display. */
export function statedDisplays(
  { statements }: ast.Experiment,
  context: Context,
): ReadonlyMap<string, Display | undefined> {
  const displayOf = ({ name, value }: ast.BodyMeasure | ast.LetDeclaration) =>
    [name, statedTraits(value, context.catalog).display] as const;
  const train = statements.find(ast.isTrain);
  const measures = train ? measuresOf(train).map(displayOf) : [];
  const stated = new Map(measures.filter(([, display]) => display));
  for (const name of stated.keys()) {
    const all = measures.filter(([measured]) => measured === name);
    const [one, other] = new Set(all.map(([, display]) => display ?? displayByName(name)));
    if (!other || !train) continue;
    const message = `the bodies of this experiment show the measure ${code(name)} both as ${SHOWN_AS[one]} and as ${SHOWN_AS[other]}`;
    const hint = 'state the same display in all its `measure` lines, or give them different names';
    context.report({ ...simpleError('type/mismatch', message, hint), spot: { node: train } });
  }
  const columns = statements.filter(ast.isLetDeclaration).map(displayOf);
  return new Map([...stated, ...columns]);
}
