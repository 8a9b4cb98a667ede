/** Keeps numbers as text (`1_024`), because messages and quick fixes quote them; elaboration computes their values. */
import { type CstNode, DefaultValueConverter, type GrammarAST, type ValueType } from 'langium';
import { withRawFormulas } from './syntax/tex-in-texts.ts';

export class SynclineValueConverter extends DefaultValueConverter {
  protected override runConverter(rule: GrammarAST.AbstractRule, input: string, cstNode: CstNode): ValueType {
    if (rule.name === 'INT' || rule.name === 'FLOAT') return input;
    return super.runConverter(rule, rule.name === 'STRING' ? withRawFormulas(input) : input, cstNode);
  }
}
