/** What a test must know about a written method. It is plain data, because the syntax tree can change during a trial. */
import type { AstNode, LangiumDocument } from 'langium';
import type { Catalog, Param } from '../../../runtime/api/descriptor.ts';
import { checkedBody } from '../../../runtime/bodies/methods/checks/check-body.ts';
import { allIn, callsIn } from '../../../runtime/bodies/methods/program.ts';
import { selectsSamples } from '../../../runtime/bodies/methods/words/word.ts';
import { elaborated } from '../../document-analysis.ts';
import * as ast from '../../generated/ast.ts';
import { declaredKind } from '../../semantics/bodies/declared-kinds.ts';
import { resolveName } from '../../semantics/names/resolve.ts';
import { visibleDeclarations } from '../../semantics/names/visible-declarations.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';

const CATEGORIES = ['optimizer', 'compressor', 'aggregator'] as const;
export type TestedCategory = (typeof CATEGORIES)[number];

export interface TestedParam extends Param {
  readonly name: string;
  /** Its first argument in the file that is valid in any experiment. */
  readonly used: string | undefined;
  /** Whether the body computes the step modulo this parameter. */
  readonly isPeriod: boolean;
}

export interface TestedMethod {
  readonly name: string;
  readonly category: TestedCategory;
  readonly params: readonly TestedParam[];
  readonly source: string;
  /** Names that the test must not declare. */
  readonly takenNames: readonly string[];
  /** Declarations of the same category, which hide built-in kinds. */
  readonly siblings: readonly string[];
  /** False for an update rule, whose weights all workers share. */
  readonly hasLocalWeights: boolean;
  /** Whether it evaluates the gradient or the loss of the problem. */
  readonly readsProblem: boolean;
  readonly needsSamples: boolean;
  readonly hasLayers: boolean;
  readonly isRandom: boolean;
  readonly compresses: boolean;
  readonly isAsynchronous: boolean;
  readonly needsAsynchronousBarrier: boolean;
  readonly needsNetwork: boolean;
  readonly hasCollective: boolean;
}

export function methodAt({ parseResult }: LangiumDocument, line: number): ast.KindDeclaration | undefined {
  return (parseResult.value as ast.Model).declarations
    .filter(ast.isKindDeclaration)
    .filter(({ name, body, category }) => name && body && CATEGORIES.some((one) => one === category))
    .find(({ $cstNode }) => $cstNode && $cstNode.range.start.line <= line && line <= $cstNode.range.end.line);
}

/** `undefined` if the body has errors. */
export function describeMethod(
  declaration: ast.KindDeclaration,
  document: LangiumDocument,
  catalog: Catalog,
): TestedMethod | undefined {
  const body = elaborated(document, catalog).bodies.get(declaration);
  if (!body || body === 'open') return undefined;
  const { program, own } = checkedBody(body);
  const words = callsIn(program.instructions).map(({ word }) => word);
  const visible = visibleDeclarations(declaration);
  const measures = nodesIn(declaration).filter(ast.isBodyMeasure);
  return {
    name: declaration.name,
    category: declaration.category as TestedCategory,
    params: paramsOf(declaration, catalog),
    source: textOf(declaration),
    takenNames: [...visible, ...declaration.$container.declarations, ...measures].map(({ name }) => name),
    siblings: visible
      .filter((one) => ast.isKindDeclaration(one) && one.category === declaration.category)
      .map(({ name }) => name),
    hasLocalWeights: own !== undefined,
    readsProblem:
      words.some((word) => word.evaluates) ||
      nodesIn(declaration).some((node) => ast.isNameReference(node) && node.target.$refText === 'gradient'),
    needsSamples: words.some((word) => word.readsSampleCount) || callsIn(program.instructions).some(selectsSamples),
    hasLayers: allIn(program.instructions).some((one) => one.do === 'each'),
    isRandom: words.some((word) => word.isRandom),
    compresses: words.some((word) => word.calls === 'compressor'),
    isAsynchronous: words.some((word) => word.isPairwise || word.describes),
    needsAsynchronousBarrier: !own && words.some((word) => word.describes === 'origin'),
    needsNetwork: words.some((word) => word.sends === 'neighbours' || word.readsGraph || word.isPairwise),
    hasCollective: words.some((word) => word.sends === 'average' || word.sends === 'gather'),
  };
}

const textOf = (node: AstNode): string => node.$cstNode?.text ?? '';

function paramsOf(declaration: ast.KindDeclaration, catalog: Catalog): TestedParam[] {
  const calls = nodesIn(declaration.$container)
    .filter(ast.isCall)
    .filter(({ callee }) => ast.isNameReference(callee) && callee.target.ref === declaration);
  const periods = nodesIn(declaration)
    .filter(ast.isArithmetic)
    .filter(({ operator, left }) => operator === 'mod' && /\bstep\b/.test(textOf(left)))
    .map(({ right }) => textOf(right));
  const params: Readonly<Record<string, Param>> = declaredKind(declaration)?.params ?? {};
  return Object.entries(params).map(([name, param], position) => {
    const used = calls
      .flatMap(({ args }) => args.filter((one, index) => (one.name ? one.name === name : index === position)))
      .find(({ value }) => isGlobal(value, catalog));
    return { ...param, name, used: used && textOf(used.value), isPeriod: periods.includes(name) };
  });
}

const isGlobal = (value: ast.Expression, catalog: Catalog): boolean =>
  [value, ...nodesIn(value)].filter(ast.isNameReference).every((reference) => {
    const meaning = resolveName(reference, catalog);
    if (meaning?.is === 'let') return ast.isModel(meaning.declaration.$container);
    return meaning !== undefined && !['axis', 'local', 'given'].includes(meaning.is);
  });
