/**
 * Splits the text of a report into an answer of one sentence, warnings that must stay visible, and notes that can be
 * folded. Any sentence that is not a known description counts as a warning.
 */
import type { ExperimentReport } from '../api/report.ts';
import { isPartial } from '../charts/drawing/search-answer.ts';
import { isDescription } from './descriptions.ts';

export interface Headline {
  readonly answer: string | undefined;
  readonly warnings: readonly string[];
  readonly notes: readonly string[];
}

/** Warnings that precede the result in the text of an answer. */
const LEADING_WARNING = /^Warning: |^\d+ of \d+ runs diverged|^With .* rose from /;

export function headlineOf(report: ExperimentReport): Headline {
  const sentences = sentencesOf(report.answer?.text ?? '');
  const answer = sentences.find((text) => !LEADING_WARNING.test(text) && !isDescription(text)) ?? sentences.at(0);
  const others = [...sentences.filter((text) => text !== answer), ...searchWarnings(report), ...(report.notes ?? [])];
  const failed = report.warnings?.map(({ message }) => message) ?? [];
  const engines = report.engines.map(({ name }) => `\`${name}\``).join(' and ');
  const fidelity = engines ? [`the network is simulated with fidelity ${engines}`] : [];
  return {
    answer,
    warnings: [...failed, ...others.filter((text) => !isDescription(text))].map(asSentence),
    notes: [...others.filter(isDescription), ...fidelity].map(asSentence),
  };
}

/** The text of an answer without its descriptions, and these, for outputs that print all warnings with the answer. */
export function splitDescriptions(text: string): { readonly text: string; readonly notes: readonly string[] } {
  const [first, ...others] = sentencesOf(text);
  const kept = [first, ...others.filter((one) => !isDescription(one))];
  return { text: kept.join(' '), notes: others.filter(isDescription) };
}

/** A full stop inside backticks or before a lower-case word does not end a sentence. */
function sentencesOf(text: string): readonly string[] {
  const sentences = text.match(/(?:`[^`]*`|.)+?(?:\.(?= (?:[A-Z\d`]|\w+ = ))|$)/gs) ?? [];
  return sentences.map((sentence) => sentence.trim());
}

const asSentence = (text: string): string =>
  text.replace(/^[a-z](?=[a-z]*:? (?!=))/, (first) => first.toUpperCase()).replace(/[^.?!]$/, '$&.');

/** The answer of several independent searches covers only the best one. */
function searchWarnings({ searches = [], answer }: ExperimentReport): readonly string[] {
  if (searches.length < 2 || !answer?.text.startsWith('Best of ')) return [];
  const nIncomplete = searches.filter(({ best }) => best.length === 0 || isPartial(best[0])).length;
  const nAtEnds = searches.filter(({ atEnds }) => atEnds).length;
  return [
    ...(nIncomplete > 0 ? [`Results are missing for ${nIncomplete} of ${searches.length} searches.`] : []),
    ...(nAtEnds > 0 ? [`In ${nAtEnds} of ${searches.length} searches, a best value is at an end of its range.`] : []),
  ];
}
