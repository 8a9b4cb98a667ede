/** Selects the part of a document that the trials of a repair read, and what they reuse from its elaboration. */

import type { AstNode } from 'langium';
import * as ast from '../generated/ast.ts';
import type { ElaboratedFile, ElaboratedTables } from '../semantics/elaborate-file.ts';
import { topLevelOf } from '../semantics/unaffected-experiments.ts';
import type { Section } from '../syntax/sections.ts';
import { unpackedBy } from '../syntax/unpacking.ts';

export interface RelevantPart {
  /** The sections that are parsed and checked again, at their lines and columns. */
  readonly text: string;
  /** The declarations that this text uses, and that no repair can change. They are nodes of the original. */
  readonly reused: readonly ast.Importable[];
  /** The results for the nodes of `reused`. */
  readonly tables: ElaboratedTables;
}

/** The sections with syntax errors and those that they use. `file` is the elaboration of the text as it was parsed. */
export function relevantPart(text: string, sections: readonly Section[], file: ElaboratedFile): RelevantPart {
  const usersOf = usedSections(text, sections);
  const withErrors = new Set<AstNode | undefined>(
    file.issues.filter(({ severity }) => severity === 'error').map(({ spot }) => topLevelOf(spot.node)),
  );
  const repeated = new Set(
    [...usersOf.keys()].filter(({ hasError, node }) => hasError || !ast.isImportable(node) || withErrors.has(node)),
  );
  // The set grows while it is read.
  for (const section of repeated) for (const user of usersOf.get(section) ?? []) repeated.add(user);
  const reused = sections
    .filter((section) => usersOf.has(section) && !repeated.has(section))
    .flatMap(({ node }) => [node, ...unpackedBy(node)])
    .filter(ast.isImportable);
  const parts = sections.map((section) => {
    const part = text.slice(section.start, section.end);
    return repeated.has(section) ? part : blank(part);
  });
  return { text: parts.join(''), reused, tables: tablesOf(new Set(reused), file) };
}

/** Imports, sections with syntax errors, and all that these use, each with the sections among them that name it. */
function usedSections(text: string, sections: readonly Section[]): Map<Section, Section[]> {
  const roots = sections.filter(({ hasError, node }) => hasError || ast.isImport(node));
  const usersOf = new Map<Section, Section[]>(roots.map((section) => [section, []]));
  // The map grows while it is read.
  for (const user of usersOf.keys()) {
    const words = [...new Set(text.slice(user.start, user.end).match(/\w+/g))];
    // A name has merged with its first argument if the bracket between them is missing.
    const uses = (name: string): boolean =>
      words.some((word) => word === name || (user.hasError && (word.startsWith(name) || word.endsWith(name))));
    for (const section of sections) {
      if (
        !ast.isImportable(section.node) ||
        ![section.node, ...unpackedBy(section.node)].some(({ name }) => uses(name))
      )
        continue;
      const users = usersOf.get(section) ?? [];
      users.push(user);
      usersOf.set(section, users);
    }
  }
  return usersOf;
}

/** Keeps the line breaks, and the column at which the next section begins. */
function blank(part: string): string {
  return part.replace(/[^\r\n]+/g, (line, at) => (at + line.length < part.length ? '' : ' '.repeat(line.length)));
}

function tablesOf(reused: ReadonlySet<AstNode>, { declarations, bodies, locals }: ElaboratedFile): ElaboratedTables {
  const ofReused = <T>(table: ReadonlyMap<AstNode, T>): Map<AstNode, T> =>
    new Map([...table].filter(([node]) => reused.has(topLevelOf(node))));
  return { declarations: ofReused(declarations), bodies: ofReused(bodies), locals: ofReused(locals) };
}
