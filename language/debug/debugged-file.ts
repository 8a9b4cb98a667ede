/** A checked file for the debugger: its experiments, and the lines of its bodies and functions, also of imported ones. */

import { type AstNode, AstUtils, type LangiumDocument } from 'langium';
import { AT_END, type CodePlace, type DebuggedPoint } from '../../runtime/api/debug.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import { isOperation } from '../../runtime/api/operations.ts';
import type { Experiment, Place } from '../../runtime/api/plan.ts';
import { elaborated } from '../document-analysis.ts';
import * as ast from '../generated/ast.ts';
import { sourceOfBody } from '../semantics/bodies/elaborate-body.ts';
import { definitionOf } from '../semantics/bodies/elaborate-fn.ts';
import { statementsOfFn } from '../semantics/bodies/fn-results.ts';
import { sourceRange } from '../semantics/elaborate-file.ts';
import { functionsAt } from '../semantics/functions/lookup.ts';
import { isTupleLine } from '../syntax/unpacking.ts';
import { createExpressionReader, type ReadExpression, variablesAt } from './read-expression.ts';

export interface DebuggedFile {
  /** Also those with errors that the checker has found by running a body, such as an incorrect algorithm. */
  readonly experiments: readonly Experiment[];
  readonly sources: DebuggedPoint['sources'];
  /** The first statement that begins on a line (from 0) or after it, within the declaration around the line. */
  placeAt(uri: string, line: number): CodePlace | undefined;
  describe(place: CodePlace): { readonly name: string; readonly uri: string; readonly range: Place } | undefined;
  /** @throws ExpressionError */
  read(text: string, place: CodePlace, isCondition?: boolean): ReturnType<ReadExpression>;
  completionsAt(place: CodePlace): readonly Completion[];
}

/** As in the Debug Adapter Protocol. */
interface Completion {
  readonly label: string;
  readonly type: 'variable' | 'function' | 'value';
}

interface Source {
  readonly declaration: ast.KindDeclaration | ast.FnDeclaration;
  readonly nodes: readonly AstNode[];
}

/** Expressions can read the training metrics of `experiment`, by default the first one. */
export function debuggedFile(document: LangiumDocument, catalog: Catalog, experiment?: string): DebuggedFile {
  const file = elaborated(document, catalog);
  const sources = new Map<DebuggedPoint['sources'][number], Source>();
  for (const body of file.bodies.values()) {
    const source = typeof body === 'object' && sourceOfBody(body);
    if (source) sources.set(body, source);
  }
  for (const [declaration, found] of file.declarations) {
    if (!ast.isFnDeclaration(declaration) || found === 'open' || !found.expr) continue;
    const definition = definitionOf(declaration, found.expr);
    sources.set(definition ?? found.expr, { declaration, nodes: definition ? statementsOfFn(declaration) : [] });
  }
  const all = [...sources.values()];
  const uriOf = ({ declaration }: Source): string => String(AstUtils.getDocument(declaration).uri);
  const model = document.parseResult.value as ast.Model;
  const read = createExpressionReader(model, file, catalog);
  const debugged = file.experiments.find(({ plan }) => experiment === undefined || plan.name === experiment)?.plan;
  const metrics = debugged && isOperation('train', debugged.run) ? debugged.metrics.map(({ name }) => name) : [];

  function nodeAt({ source, at }: CodePlace): AstNode {
    const { declaration, nodes } = all[source];
    return declaration.body ? (nodes[at] ?? declaration.body) : declaration;
  }

  function rangeOf({ declaration, nodes }: Source, at: number): Place {
    if (declaration.value) return sourceRange(declaration.value);
    if (at !== AT_END) return sourceRange(nodes[at]);
    const whole = sourceRange(declaration);
    return { ...whole, startLine: whole.endLine, startCharacter: whole.endCharacter - 1 };
  }

  return {
    experiments: file.experiments.map(({ plan }) => plan),
    sources: [...sources.keys()],
    placeAt(uri, line) {
      const source = all.findIndex((one) => {
        const { startLine, endLine } = sourceRange(one.declaration);
        return uriOf(one) === uri && startLine <= line && line <= endLine;
      });
      if (source < 0) return undefined;
      const ranges = all[source].nodes.map(sourceRange);
      const hasBlock = (k: number): boolean => AstUtils.streamContents(all[source].nodes[k]).some(ast.isBlock);
      const at = ranges.findIndex((one, k) => one.startLine >= line || (one.endLine >= line && !hasBlock(k)));
      return { source, at: at < 0 ? AT_END : at };
    },
    describe: ({ source, at }) =>
      all[source] && { name: all[source].declaration.name, uri: uriOf(all[source]), range: rangeOf(all[source], at) },
    read: (text, place, isCondition = false) => read(text, nodeAt(place), isCondition, metrics),
    completionsAt(place) {
      const node = nodeAt(place);
      const functions = [...functionsAt(node, catalog), ...model.declarations.filter(ast.isFnDeclaration)];
      const constants = model.declarations
        .filter(ast.isLetDeclaration)
        .filter((one) => !isTupleLine(one))
        .map(({ name }) => name);
      const types = new Map<string, Completion['type']>();
      for (const { name } of functions) types.set(name, 'function');
      for (const name of metrics) types.set(name, 'value');
      for (const name of [...constants, ...variablesAt(node)]) types.set(name, 'variable');
      return [...types].map(([label, type]) => ({ label, type }));
    },
  };
}
