/** Elaborates `at batch B` and `until loss <= L` of a `pretrain` line, and `calibrate loss to RUNS [using LAW]`. */

import type { Expr } from '../../../runtime/api/expr.ts';
import type { Fix } from '../../../runtime/api/issue.ts';
import type { SameLoss } from '../../../runtime/api/pretraining.ts';
import * as ast from '../../generated/ast.ts';
import type { Context } from '../context.ts';
import { SAMPLE_COUNT, WANTED_LOSS } from '../expectation.ts';
import { replaceBy, simpleError } from '../issues.ts';
import type { Amount } from '../values/check-amount.ts';
import { elaborateInPlace } from '../values/elaborate-expression.ts';

/** `undefined` after an error. */
export function elaborateSameLoss(
  node: ast.Pretrain,
  amountOf: (node: ast.Expression, expected: Amount) => Expr | undefined,
  context: Context,
): SameLoss<Expr, Expr> | undefined {
  const [line, second] = node.$container.statements.filter(ast.isCalibrateLoss);
  let isWrong = false;
  const report = (
    at: ast.Pretrain | ast.CalibrateLoss,
    message: string,
    hint: string,
    property?: string,
    fixes?: readonly Fix[],
  ): void => {
    context.report({ ...simpleError('pretrain/loss', message, hint, fixes), spot: { node: at, property } });
    isWrong = true;
  };
  const expectWord = (at: ast.Pretrain | ast.CalibrateLoss | undefined, word: string, hint: string): void => {
    if (at?.subject !== undefined && at.subject !== word)
      report(at, `expected \`${word}\`, found \`${at.subject}\``, hint, 'subject', [replaceBy(word)]);
  };
  if (node.batch) expectWord(node, 'batch', 'write `at batch 512`, with the batch size in sequences');
  else expectWord(node, 'loss', 'a plan ends after a number of tokens, or at a target loss: `until loss <= 2.6`');
  expectWord(line, 'loss', 'write `calibrate loss to fromCsv("./runs.csv")`, or a measured step with `with` and `on`');
  if (second)
    report(second, 'an experiment has one `calibrate loss` line, found a second', 'put all runs into one file');
  if (node.loss && !line)
    report(
      node,
      'the loss depends on data, tokenizer and recipe, so it needs your own runs',
      'add `calibrate loss to fromCsv("./runs.csv")`, or compare at the same loss with `for 1e12 tokens at batch 512`',
      'subject',
    );
  if (line && !node.loss && !node.tokens)
    report(
      line,
      '`calibrate loss` needs the length of the training run',
      'end the `pretrain` line with `for 1e11 tokens` or `until loss <= 2.6`',
    );

  const parts = {
    ...(node.batch && { atBatch: amountOf(node.batch, SAMPLE_COUNT) }),
    ...(node.loss && { untilLoss: amountOf(node.loss, WANTED_LOSS) }),
    ...(line && { lossRuns: elaborateInPlace(line.runs, context).expr }),
    ...(line?.law && { lossLaw: elaborateInPlace(line.law, context).expr }),
  };
  return isWrong || Object.values(parts).includes(undefined) ? undefined : parts;
}
