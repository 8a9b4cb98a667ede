/** The compressor, error feedback and aggregator of the workers, as they appear in an algorithm box. */
import { latexText } from '../../runtime/base/text/latex-text.ts';
import type { Notation } from './formula.ts';
import { escapeName } from './symbols.ts';

/** Kinds are given as text, such as `topK(share: 0.1)`. */
export interface Averaging {
  readonly compressor?: string;
  /** `decay` is absent if the whole error is added. */
  readonly feedback?: { readonly sendsChanges: boolean; readonly decay?: string };
  readonly aggregator?: string;
  /** The rules that `aggregator` stands for, if the experiment compares several. */
  readonly aggregators?: readonly string[];
  /** The name of the compressor, or of a stage of it, that compresses the vectors of all workers together. */
  readonly joint?: string;
}

const nameOf = (kind: string): string => escapeName(kind.split('(')[0]);

export const withAveraging = <N extends Notation>(notation: N, { compressor, aggregator }: Averaging): N => ({
  ...notation,
  averaging: { isCompressed: compressor !== undefined, ...(aggregator && { aggregator: nameOf(aggregator) }) },
});

export function averagingLines(
  { compressor, feedback, aggregator, aggregators, joint }: Averaging,
  { symbol, worker }: Notation,
): readonly string[] {
  const kinds = Object.entries({ compressor, aggregator: aggregators?.join(' or ') ?? aggregator }).flatMap(
    ([role, kind]) => (kind ? [`${role} ${latexText(kind)}`] : []),
  );
  const head = `\\Statex \\textbf{with} ${kinds.join(', ')}`;
  if (!compressor) return [head];
  const v = symbol('sent vector');
  const memory = symbol('compression error', worker);
  const sent = `\\mathcal{C}_{${worker}}(${v})`;
  const compressed = (text: string): string => `\\operatorname{${nameOf(compressor)}}(${text})`;
  const jointLines = joint
    ? [
        `\\Statex \\textbf{where} the workers apply $\\operatorname{${nameOf(joint)}}$ jointly: it compresses the mean of their inputs, ` +
          'and returns the same result to all (except with weights, groups, partial participation or an attack on the messages)',
      ]
    : [];
  if (!feedback) return [head, `\\Statex \\textbf{define} $${sent} = ${compressed(v)}$`, ...jointLines];
  const corrected = `${v} + ${feedback.decay ? `\\text{${latexText(feedback.decay)}} \\, ` : ''}${memory}`;
  const [value, next] = feedback.sendsChanges
    ? [`${memory} + ${compressed(`${v} - ${memory}`)}`, sent]
    : [compressed(corrected), `${corrected} - ${sent}`];
  return [
    head,
    `\\Statex \\textbf{define} $${sent} = ${value}$, then $${memory} \\gets ${next}$ (error feedback; each average has its own $${memory}$, initially 0)`,
    ...jointLines,
  ];
}
