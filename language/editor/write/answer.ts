/** Answers the request `syncline/write` from the syntax tree of its text. */

import type { LangiumParser } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { OffsetEdit, WriteQuestion } from '../../../runtime/api/write-request.ts';
import * as ast from '../../generated/ast.ts';
import { bestValuesEdits } from './best-values.ts';
import { chartEdit, newChartEdit } from './chart-line.ts';
import { repeatEdits } from './repeat-line.ts';
import { valuesBySearchEdits } from './values-by-search.ts';

export function answerWrite(
  { text, experiment: name, written }: Omit<WriteQuestion, 'uri'>,
  parser: LangiumParser,
  catalog: Catalog,
): readonly OffsetEdit[] {
  const { value, parserErrors } = parser.parse<ast.Model>(text);
  const experiment = value.declarations.filter(ast.isExperiment).find((one) => one.name === name);
  if (!experiment?.$cstNode) return [];
  // The parser skips text after an error, so the ends of lines are uncertain. An error at the end of the text has no
  // offset.
  const { offset, end } = experiment.$cstNode;
  const isBroken =
    parserErrors.some(({ token: { startOffset: at } }) => at >= offset && at < end) || text[end - 1] !== '}';
  if (isBroken) return [];
  if ('repeat' in written) return repeatEdits(text, experiment, written.repeat);
  if ('found' in written) {
    const { found } = written;
    return found.searches
      ? valuesBySearchEdits(text, experiment, found.searches, found.axes)
      : bestValuesEdits(text, experiment, found);
  }
  const chart = experiment.statements.filter(ast.isChart)[written.chart];
  const { choice, line, traceEvery } = written;
  const edit = chart
    ? chartEdit(text, chart, choice, catalog)
    : line && newChartEdit(text, experiment, line, traceEvery, catalog);
  return edit ? [edit] : [];
}
