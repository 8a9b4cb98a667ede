/** Writes a caption, title or label for LaTeX. Valid formulas are kept, and all other text is escaped. */
import { latexFormula } from '../../base/text/latex-formula.ts';
import { latexText } from '../../base/text/latex-text.ts';
import { FORMULA, spansOf, type TextSpan } from '../drawing/text-spans.ts';

export function latexLabel(label: string): string {
  const parts = label.split(new RegExp(`(${FORMULA.source})`)).map((part, i) => {
    const formula = i % 2 === 1 && latexFormula(part.slice(1, -1));
    return formula ? `$${formula}$` : spansOf(part).map(latexSpan).join('');
  });
  return parts.join('');
}

const latexSpan = ({ text, scripts }: TextSpan): string =>
  [...scripts].reduceRight(
    (inner, script) => `\\text${script === '^' ? 'super' : 'sub'}script{${inner}}`,
    latexText(text),
  );
