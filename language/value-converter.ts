/** Keeps numbers as text (`1_024`), because messages and quick fixes quote them; elaboration computes their values. */
import { type CstNode, DefaultValueConverter, type GrammarAST, type ValueType } from 'langium';
import { FORMULA, unicodeText } from '../runtime/charts/drawing/text-spans.ts';

export class SynclineValueConverter extends DefaultValueConverter {
  protected override runConverter(rule: GrammarAST.AbstractRule, input: string, cstNode: CstNode): ValueType {
    if (rule.name === 'INT' || rule.name === 'FLOAT') return input;
    return super.runConverter(rule, rule.name === 'STRING' ? withRawFormulas(input) : input, cstNode);
  }
}

/** In a valid formula such as `"$\nabla f$"`, a single backslash begins a command, and `\n` is no line break. */
const withRawFormulas = (text: string): string =>
  text.replace(new RegExp(FORMULA, 'g'), (formula) =>
    /\\[\\"]/.test(formula) || unicodeText(formula) === formula ? formula : formula.replaceAll('\\', '\\\\'),
  );
