/** What the checker knows of a body, as far as it decides the notation: which values are vectors, and which are local. */

import { type AstNode, AstUtils } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import { checkedBody, checkedFor } from '../../runtime/bodies/methods/checks/check-body.ts';
import { allIn } from '../../runtime/bodies/methods/program.ts';
import * as ast from '../generated/ast.ts';
import { sourceOfBody } from '../semantics/bodies/elaborate-body.ts';
import { resultOf } from '../semantics/bodies/fn-results.ts';
import type { ElaboratedFile } from '../semantics/elaborate-file.ts';
import { paramIn, signaturesOfCall } from '../semantics/functions/signatures.ts';
import { methodAround } from '../semantics/methods/method-around.ts';
import { referredName } from '../semantics/names/referred-name.ts';
import { primitiveOf, resolveName } from '../semantics/names/resolve.ts';
import type { Notation } from './formula.ts';
import { createSymbols, type SymbolOf } from './symbols.ts';

export interface BodyNotation extends Notation {
  /** Whether the body runs on each worker, unlike an update rule. */
  readonly hasWorkers: boolean;
  /** The symbol of a `let` or `state`, or of an input by its name. */
  variable(declaration: ast.LetDeclaration | ast.State | string, worker?: string): string;
}

/** Built-in functions that turn a single vector into a number. */
const REDUCTIONS = ['sum', 'mean', 'min', 'max', 'median', 'std', 'argmin', 'argmax'];

/** `printed` are all declarations of the box. For a single worker (`isAlone`), its index is empty. Particles start apart. */
export function createNotation(
  declaration: ast.KindDeclaration,
  printed: readonly AstNode[],
  file: ElaboratedFile,
  catalog: Catalog,
  isAlone: boolean,
  hasParticles = false,
): BodyNotation {
  const nodes = printed.flatMap((one) => [...AstUtils.streamAst(one)]);
  const names = nodes.map((node) =>
    ast.isNameReference(node) ? referredName(node) : 'name' in node ? String(node.name) : '',
  );
  const usual = createSymbols(new Set(names));
  const symbol: SymbolOf = (name, subscript) => (isAlone && name === 'worker' ? '' : usual(name, subscript));
  const locals = isAlone ? undefined : localVariables(declaration, file, hasParticles);

  function isVector(node: ast.Expression): boolean {
    if (ast.isIndex(node)) return false;
    if (ast.isNameReference(node)) {
      const found = resolveName(node, catalog);
      const type = found?.is === 'local' ? file.locals.get(found.local) : found?.is === 'given' && found.given.type;
      return typeof type === 'object' && type.is === 'vector';
    }
    if (!ast.isCall(node)) return AstUtils.streamContents(node).filter(ast.isExpression).some(isVector);
    const { callee, args } = node;
    if (ast.isNameReference(callee) && !args.some(({ name }) => name === 'over')) {
      const found = resolveName(callee, catalog);
      if (found?.is === 'ownFunction') return returnsVector(found.declaration);
      if (args.length === 1 && REDUCTIONS.includes(referredName(callee))) return false;
      const gives = primitiveOf(found)?.gives;
      if (gives && gives !== 'same') return gives === 'vector';
    }
    return args.some(({ value }) => isVector(value));
  }

  function returnsVector(declaration: ast.FnDeclaration): boolean {
    const result = resultOf(declaration);
    // A function without vector parameters can be recursive.
    return methodAround(declaration) !== undefined && result !== undefined && isVector(result);
  }

  return {
    symbol,
    worker: symbol('worker'),
    hasWorkers: locals !== undefined,
    isVector,
    legend: new Set(),
    argumentsOf(call) {
      const [signature] = signaturesOfCall(call, catalog);
      const given = call.args.map((argument, i) => [
        argument.name ?? (signature && paramIn(signature, argument)?.name) ?? `#${i}`,
        argument.value,
      ]);
      return Object.fromEntries([...(signature?.params ?? []).map(({ name }) => [name, undefined]), ...given]);
    },
    hasMatmul: names.includes('matrixPower') || nodes.some((node) => ast.isArithmetic(node) && node.operator === '@'),
    isBuiltIn: (name) => ['given', 'function'].includes(resolveName(name, catalog)?.is ?? ''),
    isLocal(name) {
      const found = resolveName(name, catalog);
      if (!locals) return false;
      if (found?.is === 'local') return locals.has(found.local);
      return found?.is === 'given' && (locals.has(found.given.name) || found.given.word?.place?.({}) === 'own');
    },
    variable: (one, worker = symbol('worker')) =>
      symbol(typeof one === 'string' ? one : one.name, locals?.has(one) ? worker : undefined),
  };
}

/** Their declarations, and the names of inputs. Absent if the body does not run on each worker. */
function localVariables(
  declaration: ast.KindDeclaration,
  file: ElaboratedFile,
  hasParticles: boolean,
): ReadonlySet<AstNode | string> | undefined {
  const body = file.bodies.get(declaration);
  if (typeof body !== 'object' || body.category !== 'optimizer') return undefined;
  const checked = checkedBody(body);
  const { program, own } = hasParticles ? checkedFor(checked, { role: 'density' }) : checked;
  if (!own) return undefined;
  const locals = new Set<AstNode | string>([...program.inputs].flatMap(([name, { isOwn }]) => (isOwn ? [name] : [])));
  for (const instruction of allIn(program.instructions)) {
    const node = sourceOfBody(body)?.nodes[instruction.at];
    if (!('target' in instruction) || !(ast.isLetDeclaration(node) || ast.isState(node))) continue;
    if (instruction.target.isOwn && instruction.target.written === node.name) locals.add(node);
  }
  return locals;
}
