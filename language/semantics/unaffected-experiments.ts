/** Finds the experiments that can run although their file has errors: they have none, and use nothing that has one. */

import { type AstNode, AstUtils } from 'langium';
import * as ast from '../generated/ast.ts';
import { perDeclaration } from '../queries/per-declaration.ts';
import { perObject } from '../queries/per-object.ts';
import type { ElaboratedExperiment, ElaboratedFile } from './elaborate-file.ts';
import { declarationsNamed } from './names/declaration-index.ts';
import { referredName } from './names/referred-name.ts';
import { exportsOf } from './names/visible-declarations.ts';

/** Why an experiment cannot run: an error, or `undefined` if it can. */
export type ErrorOf<E> = (experiment: ast.Experiment) => E | undefined;

/**
 * An error with the declarations and imports that it is in, and the names whose declarations it has made unreadable.
 */
export interface PlacedError<E> {
  readonly error: E;
  readonly nodes: readonly AstNode[];
  readonly names?: readonly string[];
}

export function createErrorOf<E>(errors: readonly PlacedError<E>[]): ErrorOf<E> {
  const own = new Map<AstNode, E>();
  /** By name, because a second declaration of a name makes the first one doubtful. */
  const ofName = new Map<string, E>();
  const ofExperiment = new Map<string, E>();
  for (const { error, nodes, names = [] } of errors.toReversed()) {
    for (const name of [...names, ...nodes.flatMap(namesOf)]) ofName.set(name, error);
    for (const node of nodes) {
      const top = topLevelOf(node);
      own.set(top, error);
      if (ast.isExperiment(top)) ofExperiment.set(top.name, error);
    }
  }
  return (experiment) => {
    const direct = own.get(experiment) ?? ofExperiment.get(experiment.name);
    if (direct !== undefined || ofName.size === 0) return direct;
    // The set grows while it is read.
    const used = new Set<AstNode>([experiment]);
    for (const declaration of used) {
      for (const name of namesReadBy(declaration)) {
        if (ofName.has(name)) return ofName.get(name);
        for (const other of declarationsNamed(experiment, name)) {
          if (other.$container === experiment.$container) used.add(other);
        }
      }
    }
    return undefined;
  };
}

export function topLevelOf(node: AstNode): AstNode {
  return node.$container && !ast.isModel(node.$container) ? topLevelOf(node.$container) : node;
}

function namesOf(node: AstNode): readonly string[] {
  if (ast.isImportedName(node)) return [node.target?.$refText];
  const top = topLevelOf(node);
  if (!ast.isImport(top)) return ast.isImportable(top) ? [top.name] : [];
  return top.names.length > 0 ? top.names.flatMap(namesOf) : exportsOf(top).map(({ name }) => name);
}

/** Without its own axes, columns and parameters. */
export const namesReadBy = perDeclaration('names that are read', (declaration: AstNode): ReadonlySet<string> => {
  const isOwn = ({ target }: ast.NameReference): boolean =>
    target?.ref !== undefined && !ast.isModel(target.ref.$container);
  const names = AstUtils.streamAst(declaration).filter(ast.isNameReference);
  return new Set(names.filter((node) => !isOwn(node)).map(referredName));
});

/** For hints, which do not wait for the checks in the background. */
export const unaffectedExperiments = perObject(
  'unaffected experiments',
  (file: ElaboratedFile): readonly ElaboratedExperiment[] => {
    if (file.planned) return file.experiments;
    const errors = file.issues.filter(({ severity }) => severity === 'error');
    const errorOf = createErrorOf(errors.map((error) => ({ error, nodes: [error.stops ?? error.spot.node] })));
    return file.experiments.filter(({ node }) => !errorOf(node));
  },
);

export const unaffectedPlanOf = (experiment: ast.Experiment, file: ElaboratedFile) =>
  unaffectedExperiments(file).find(({ node }) => node === experiment)?.plan;
