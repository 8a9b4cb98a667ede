/**
 * Caches the elaboration of a declaration for the next version of its file. An entry is valid if all names refer to the
 * same nodes (`dependencies.ts`) and the data files have not changed. A declaration with a warning also needs the same
 * names and lines in the file, because its message can mention them. A declaration with an error is always elaborated
 * again, because its quick fixes can depend on the whole file.
 */
import type { AstNode } from 'langium';
import type { Declaration, Model } from '../generated/ast.ts';
import type { ElaboratedDeclaration, Memory } from '../semantics/elaborate-file.ts';
import { declarationsByName } from '../semantics/names/declaration-index.ts';
import { visibleDeclarations } from '../semantics/names/visible-declarations.ts';
import { type Dependencies, linkedDependencies } from './dependencies.ts';

interface Kept {
  readonly dependencies: Dependencies;
  readonly read: readonly unknown[];
  readonly found: ElaboratedDeclaration;
  /** Set if there are issues. */
  readonly lineAndNames: string | undefined;
}

const kept = new WeakMap<AstNode, Kept>();

/** `read` are the data files of this file and of its imports; a changed file is a new object. */
export function memoryOf(model: Model, read: readonly unknown[]): Memory {
  let names: string | undefined;
  let lines: string | undefined;
  const lineAndNamesOf = (declaration: Declaration, { issues }: ElaboratedDeclaration): string => {
    names ??= namesOf(model);
    const own = `${declaration.$cstNode?.range.start.line} ${names}`;
    if (!issues.some(({ message, hint }) => /\blines? \d/.test(`${message} ${hint}`))) return own;
    lines ??= visibleDeclarations(model)
      .map(({ $cstNode }) => $cstNode?.range.start.line)
      .join();
    return `${own} ${lines}`;
  };
  return {
    known: (declaration) => {
      const before = kept.get(declaration);
      if (!before || before.dependencies !== linkedDependencies(declaration)) return undefined;
      if (before.read.length !== read.length || before.read.some((one, i) => one !== read[i])) return undefined;
      const fits =
        before.lineAndNames === undefined || before.lineAndNames === lineAndNamesOf(declaration, before.found);
      return fits ? before.found : undefined;
    },
    remember: (declaration, found) => {
      const dependencies = linkedDependencies(declaration);
      const isBroken = found.issues.some(({ severity }) => severity === 'error');
      if (!dependencies || isBroken) return;
      const lineAndNames = found.issues.length > 0 ? lineAndNamesOf(declaration, found) : undefined;
      kept.set(declaration, { dependencies, read, found, lineAndNames });
    },
  };
}

/** All names that can be used in this file. */
function namesOf(model: Model): string {
  const own = model.declarations.map((declaration) => `${declaration.$type} ${declaration.name}`);
  const named = [...declarationsByName(model)].map(
    ([name, all]) => `${name}: ${all.map((one) => one.$type).join(' ')}`,
  );
  return [...own, ...named].join('\n');
}
