/** Finds the declarations that nothing in their file uses. A file without experiments is a library, and has none. */
import type { Category } from '../../../runtime/api/descriptor.ts';
import type { Issue } from '../../../runtime/api/issue.ts';
import * as ast from '../../generated/ast.ts';
import { isTupleLine } from '../../syntax/unpacking.ts';
import type { ElaboratedFile } from '../elaborate-file.ts';
import { code, warning } from '../issues.ts';
import { namesReadBy } from '../unaffected-experiments.ts';

export const UNUSED_CODE = 'name/unused';

export interface UnusedDeclaration {
  readonly declaration: ast.Importable;
  /** Has the severity `info` if the declaration is only greyed out. */
  readonly issue: Issue;
}

/** A training runs without these, so their declaration can be mistaken for a setting. */
const USES: Partial<Record<Category, (name: string) => string>> = {
  schedule: (name) => `an optimizer takes it as ${code(`schedule: ${name}`)}`,
  workers: (name) => `a training takes it as ${code(`across ${name}`)}`,
  compressor: (name) => `\`workers\` takes it as ${code(`compressor: ${name}`)}`,
  aggregator: (name) => `\`workers\` takes it as ${code(`aggregator: ${name}`)}`,
  attack: (name) => `\`workers\` takes it as ${code(`attack: ${name}`)}`,
};

export function unusedDeclarations(file: ElaboratedFile): readonly UnusedDeclaration[] {
  const { declarations } = file.model;
  if (!declarations.some(ast.isExperiment)) return [];
  const readers = new Map<string, ast.Declaration | 'several'>();
  for (const declaration of declarations) {
    for (const name of namesReadBy(declaration)) readers.set(name, readers.has(name) ? 'several' : declaration);
  }
  return declarations
    .filter(ast.isImportable)
    .filter((one) => (readers.get(one.name) ?? one) === one && one.name !== '_' && !isTupleLine(one))
    .map((declaration) => ({ declaration, issue: issueOf(declaration.name, categoryOf(declaration, file)) }));
}

function categoryOf(declaration: ast.Importable, { declarations }: ElaboratedFile): Category | undefined {
  if (ast.isKindDeclaration(declaration)) return declaration.category;
  const value = ast.isLetDeclaration(declaration) ? declarations.get(declaration) : undefined;
  return typeof value === 'object' && value.type.is === 'kind' ? value.type.category : undefined;
}

function issueOf(name: string, category: Category | undefined): Issue {
  const hint = category && USES[category]?.(name);
  if (hint) return warning(UNUSED_CODE, `nothing uses ${code(name)}, so it has no effect`, hint);
  return { code: UNUSED_CODE, severity: 'info', message: `nothing uses ${code(name)}` };
}
