/**
 * What data sets have taken from their files, for the hover of their call, of its path, and of declarations that
 * contain them.
 */
import { type AstNode, AstUtils } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { KindExpr, KindValue } from '../../../runtime/api/expr.ts';
import { elaborated } from '../../document-analysis.ts';
import * as ast from '../../generated/ast.ts';
import { constantOf } from '../../semantics/context.ts';
import { descriptorOfCall } from '../../semantics/expectation.ts';
import { canonicalText } from '../../semantics/values/canonical-text.ts';
import { validKind } from '../../semantics/values/valid-kind.ts';

/** A paragraph for each different data set in an expression; empty if it has none that reads files. */
export function describeDataIn(expr: unknown, catalog: Catalog): string {
  return describeAll(
    datasetsIn(expr).filter(({ isInner }) => !isInner),
    catalog,
  );
}

/** For the name of a call, or for a text among its arguments. */
export function describeDataAt(node: AstNode, catalog: Catalog): string {
  const call = ast.isArgument(node.$container) && ast.isText(node) ? node.$container.$container : node.$container;
  const descriptor = ast.isCall(call) ? descriptorOfCall(call, catalog) : undefined;
  if (!call || descriptor?.category !== 'dataset') return '';
  const { declarations, planned } = elaborated(AstUtils.getDocument(node), catalog);
  const experiment = AstUtils.getContainerOfType(node, ast.isExperiment);
  const declaration = AstUtils.getContainerOfType(node, (one): one is AstNode => declarations.has(one));
  const around = declaration
    ? declarations.get(declaration)
    : planned?.plan.experiments.find(({ name }) => name === experiment?.name);
  const ofKind = datasetsIn(around).filter(({ kind }) => kind.kind === descriptor.name);
  const written = ofKind.filter(({ kind }) => kind.label === canonicalText(call));
  return describeAll(written.length > 0 ? written : ofKind, catalog);
}

interface Found {
  readonly kind: KindExpr | KindValue;
  /** Whether it is an argument of another data set. */
  readonly isInner: boolean;
}

/** Finds the data sets in any part of a plan. */
function datasetsIn(part: unknown, isInner = false): readonly Found[] {
  if (typeof part !== 'object' || part === null) return [];
  const isData = 'args' in part && 'category' in part && part.category === 'dataset';
  const inner = Object.values(part).flatMap((one) => datasetsIn(one, isInner || isData));
  return isData ? [{ kind: part as Found['kind'], isInner }, ...inner] : inner;
}

function describeAll(found: readonly Found[], catalog: Catalog): string {
  const sentences = found.flatMap(({ kind }) => {
    const value = 'op' in kind ? (constantOf(kind) as KindValue | undefined) : kind;
    const data = value && validKind('dataset', value, catalog);
    return data?.descriptor.describe?.(data.values) ?? [];
  });
  return [...new Set(sentences)].map((sentence) => `**Data** ${sentence}`).join('\n\n');
}
