/** The first sentence of an answer whose runs end with finite weights, but without a finite loss. */
import type { Note } from '../../api/note.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { hasNonFiniteLoss, NOT_FINITE } from '../../base/notes/non-finite-loss.ts';
import { answerNote, warningNote } from '../../base/notes/note.ts';
import type { Reported } from '../answers/selection.ts';
import { counted, quoted } from '../answers/words.ts';
import { namesOfPoints } from '../looks/point-names.ts';
import type { FinishedPoint } from '../results/finished-points.ts';
import { defineCaution } from './caution.ts';

const MAX_NAMED = 2;

const SAMPLE_LOGARITHM =
  'The estimates are therefore unreliable. For a positive weight p, sample its logarithm u: write `exp(u)` for p, and subtract u from the loss.';

const dataOf = ({ structuredNotes }: SummaryRecord): NonNullable<Note['data']> =>
  structuredNotes?.find(({ code }) => code === NOT_FINITE)?.data ?? {};

const totalOf = (values: readonly unknown[]): number => values.reduce((sum: number, value) => sum + Number(value), 0);

export const nonFiniteLoss = defineCaution({
  find({ points }) {
    const affected = points.filter(({ runs }) => runs.some(hasNonFiniteLoss));
    return affected.length > 0 ? affected : undefined;
  },
  word,
  place: () => 'first',
  isSevere: () => true,
});

function word(affected: readonly FinishedPoint[], { study: { results }, points }: Reported): Note {
  const all = points.flatMap(({ runs }) => runs);
  const runs = all.filter(hasNonFiniteLoss);
  const isNamed = results.grid.nPoints > 1 && affected.length <= MAX_NAMED;
  const names = isNamed ? `, with ${namesOfPoints(affected, results).map(quoted).join(' and ')}` : '';
  const where = all.length > 1 ? ` in ${runs.length} of ${all.length} runs${names}` : '';
  const fault = runs.find((run) => run.fault)?.fault;
  const line = fault?.line ? `line ${fault.line}${fault.file ? ` of ${fault.file}` : ''}: ` : '';
  const cause = fault ? ` (${line}${fault.message})` : '';
  const data = { nNotFinite: runs.length, nRuns: all.length, ...(fault?.line && { line: fault.line }) };
  // Without another point, there is no other result.
  const createNote = affected.length === points.length ? answerNote : warningNote;
  const values = runs.map(dataOf);
  if (values.every(({ nOutside }) => nOutside)) {
    const nOutside = totalOf(values.map((one) => one.nOutside));
    const nParticles = totalOf(values.map((one) => one.nParticles));
    const head = `${nOutside} of ${counted(nParticles, 'particle')} ${nOutside === 1 ? 'is' : 'are'} outside the support of the density`;
    return createNote(NOT_FINITE, `${head}${where}${cause}. ${SAMPLE_LOGARITHM}`, { ...data, nOutside, nParticles });
  }
  const state = values.every(({ value }) => value === values[0].value) ? values[0].value : 'not finite';
  return createNote(NOT_FINITE, `The final loss is ${state}${where}${cause}.`, data);
}
