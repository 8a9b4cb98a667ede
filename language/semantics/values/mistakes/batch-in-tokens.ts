/** Papers state the batch of a language model in tokens, as in `batch: 4M`; plans count sequences. */
import { AstUtils } from 'langium';
import type { Catalog } from '../../../../runtime/api/descriptor.ts';
import { parseNumber } from '../../../../runtime/base/units/quantity.ts';
import * as ast from '../../../generated/ast.ts';
import { type SpottedIssue, sourceText } from '../../context.ts';
import { calleeName, type Expectation, SAMPLE_COUNT } from '../../expectation.ts';
import { code, replaceBy, simpleError } from '../../issues.ts';
import { referredName } from '../../names/referred-name.ts';

/** No batch has so many sequences. */
const LEAST_TOKENS = 100_000;

/** `amount` is the number that the text means with a decimal prefix. */
export function batchInTokens(
  node: ast.Expression,
  [amount = 0]: readonly number[],
  place: Expectation | undefined,
  catalog: Catalog,
): SpottedIssue | undefined {
  const { owner, param } = place ?? {};
  const isOfLayout = owner && 'category' in owner && owner.category === 'division' && param === owner.params.batch;
  if (amount < LEAST_TOKENS || !(isOfLayout || param === SAMPLE_COUNT.param)) return undefined;
  const written = sourceText(node);
  const message = `the batch counts sequences, and ${code(written)} looks like a number of tokens`;
  const line = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements.find(ast.isPretrain);
  const length = sequenceLength(line?.workload, catalog);
  if (!length)
    return {
      ...simpleError('unit/unknown', message, 'divide the tokens by the `context` of the model'),
      spot: { node },
    };
  // `4M` is 4 * 2^20 tokens in papers, which gives a batch that the ranks can share.
  const prefix = /M$/.test(written) ? 2 : /k$/i.test(written) ? 1 : 0;
  const sequences = String(Math.max(1, Math.round((amount * 1.024 ** prefix) / length)));
  const hint = `${written} tokens are ${code(sequences)} sequences of ${length.toLocaleString('en')} tokens`;
  return { ...simpleError('unit/unknown', message, hint, [replaceBy(sequences)]), spot: { node } };
}

/** The `context` of a model, where its text or its default says it. */
function sequenceLength(model: ast.Expression | undefined, catalog: Catalog, isDeclared = false): number | undefined {
  const declared = ast.isNameReference(model) ? model.target?.ref : undefined;
  if (declared)
    return ast.isKindDeclaration(declared) && !isDeclared ? sequenceLength(declared.value, catalog, true) : undefined;
  const name = ast.isCall(model) ? calleeName(model) : ast.isNameReference(model) ? referredName(model) : undefined;
  const params = catalog.find('workload', name ?? '')?.params ?? {};
  const args = ast.isCall(model) ? model.args : [];
  const given =
    args.find((one) => one.name === 'context') ??
    args.filter((one) => !one.name)[Object.keys(params).indexOf('context')];
  if (given) return ast.isNumberLiteral(given.value) ? parseNumber(given.value.value) : undefined;
  return Number(params.context?.default) || undefined;
}
