/** Finds the calls in the text from which a kind at a point of an experiment can come. */
import { AstUtils } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { kindNamed } from '../bodies/declared-kinds.ts';
import { calleeName, descriptorOfCall, paramOfArgument } from '../expectation.ts';
import { calledAxis } from '../lines/axis-items.ts';
import { resolveName } from '../names/resolve.ts';
import type { Pick } from '../values/picks.ts';

export interface WrittenCall {
  readonly call: ast.Call;
  /** The name in the experiment through which a call outside of it is used. */
  readonly usedAt?: ast.Expression;
}

/**
 * The calls of the kind `name` that `node` can stand for. It follows declarations, functions and axes. Of conditionals
 * and lists, it returns all alternatives.
 */
export function writtenCalls(
  node: ast.Expression | undefined,
  name: string,
  pick: Pick,
  catalog: Catalog,
): readonly WrittenCall[] {
  const found: WrittenCall[] = [];
  const seen = new Set<ast.Expression>();

  function follow(from: ast.Expression, to: ast.Expression | undefined, usedAt: ast.Expression | undefined): void {
    const leavesExperiment = AstUtils.getContainerOfType(to, ast.isExperiment) === undefined;
    visit(to, usedAt ?? (leavesExperiment ? from : undefined));
  }

  function visit(at: ast.Expression | undefined, usedAt: ast.Expression | undefined): void {
    if (!at || seen.has(at)) return;
    seen.add(at);
    if (ast.isGroup(at) || ast.isList(at)) for (const item of at.items) visit(item, usedAt);
    else if (ast.isConditional(at)) for (const branch of [at.whenTrue, at.whenFalse]) visit(branch, usedAt);
    else if (ast.isIndex(at)) visit(at.target, usedAt);
    else if (ast.isNameReference(at)) follow(at, valueOfName(at, pick, catalog), usedAt);
    else if (ast.isCall(at)) {
      const callee = ast.isNameReference(at.callee) ? resolveName(at.callee, catalog) : undefined;
      if (callee?.is === 'ownFunction') {
        follow(at, callee.declaration.value, usedAt);
        for (const { value } of at.args) visit(value, usedAt);
      } else if (calleeName(at) === name || calledAxis(at, catalog)) found.push({ call: at, usedAt });
    }
  }

  visit(node, undefined);
  return found;
}

function valueOfName(node: ast.NameReference, pick: Pick, catalog: Catalog): ast.Expression | undefined {
  const resolved = resolveName(node, catalog);
  if (resolved?.is === 'axis') return pick.nodes[resolved.axis.name] ?? resolved.axis.$container.values.start;
  const declaration = resolved && 'declaration' in resolved ? resolved.declaration : undefined;
  return ast.isKindDeclaration(declaration) || ast.isLetDeclaration(declaration) ? declaration.value : undefined;
}

/** The arguments of a call of the kind `name`, each with the name of its parameter. */
export function argumentsOf(call: ast.Call, name: string, catalog: Catalog) {
  const first = descriptorOfCall(call, catalog);
  // The kinds of a called axis can have their parameters in different positions.
  const descriptor = first && first.name !== name ? kindNamed(call, name, first.category, catalog) : first;
  return call.args.flatMap((argument) => {
    const match = descriptor && paramOfArgument(descriptor, call, argument);
    return match ? [{ argument, name: match.name, param: match.param }] : [];
  });
}
