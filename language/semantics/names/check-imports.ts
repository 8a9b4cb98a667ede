/** Checks imports: missing files, unknown names, and names that clash with those of this file. */
import * as ast from '../../generated/ast.ts';
import { readErrorOf } from '../../read-errors.ts';
import { isSameDeclaration } from '../../same-file.ts';
import { isSynclineFile } from '../../syncline-files.ts';
import type { Context } from '../context.ts';
import { fileNotFound, simpleError, unknownName } from '../issues.ts';
import { lineOf } from '../lines/line-of.ts';
import { isPlaceholder } from './placeholder.ts';
import { exportsOf, wordFor } from './visible-declarations.ts';

export function checkImports(model: ast.Model, context: Context): void {
  const taken = new Map<string, Taken>();
  for (const own of model.declarations.filter(ast.isImportable)) {
    taken.set(keyOf(own), { node: own });
  }
  for (const entry of model.imports) {
    const path = entry.file?.$refText;
    const tree = entry.file?.ref;
    if (!path) continue;
    const unreadable = tree && readErrorOf(tree);
    if (!tree) {
      const written = entry.file?.$refNode?.text;
      if (!isSynclineFile(path)) {
        const message = (shown: string): string => `expected the path of a \`.syncline\` file, found \`${shown}\``;
        context.report({
          ...fileNotFound('import/not-found', message, path, written),
          spot: { node: entry, property: 'file' },
        });
        continue;
      }
      const message = (shown: string): string => `there is no file \`${shown}\``;
      const hint = 'the path is relative to this file and includes the extension, such as `./clusters.syncline`';
      context.report({
        ...fileNotFound('import/not-found', message, path, written, hint),
        spot: { node: entry, property: 'file' },
      });
    } else if (tree === model) {
      const message = 'a file cannot import itself';
      context.report({ ...simpleError('import/itself', message), spot: { node: entry, property: 'file' } });
    } else if (unreadable) {
      const { hint } = unreadable;
      context.report({
        ...simpleError('file/encoding', unreadable.about(path), hint),
        spot: { node: entry, property: 'file' },
      });
    } else checkNames(entry, path, taken, context);
  }
}

/** A name that is already used: its declaration, and the path from which it is imported. */
interface Taken {
  readonly node: ast.Importable;
  readonly path?: string;
}

function checkNames(entry: ast.Import, path: string, taken: Map<string, Taken>, context: Context): void {
  const offered = exportsOf(entry);
  for (const imported of entry.names) {
    const name = imported.target?.$refText;
    if (!name || offered.some((declaration) => declaration.name === name)) continue;
    const known = offered.map((declaration) => declaration.name);
    context.report({ ...unknownName(`declaration in \`${path}\` called`, name, known), spot: { node: imported } });
  }
  const names = entry.names.map(({ target }) => target?.$refText);
  for (const declaration of offered) {
    if (declaration.name === undefined || (names.length > 0 && !names.includes(declaration.name))) continue;
    if (isPlaceholder(declaration)) continue;
    const key = keyOf(declaration);
    const before = taken.get(key);
    taken.set(key, before ?? { node: declaration, path });
    // The same declaration imported twice is no clash.
    if (!before || isSameDeclaration(before.node, declaration)) continue;
    const spot = entry.names.find(({ target }) => target?.$refText === declaration.name) ?? entry;
    const where = `on line ${lineOf(before.node)}${before.path ? ` of \`${before.path}\`` : ''}`;
    const message = `${key.split(' ')[0]} \`${declaration.name}\` of \`${path}\` is already declared ${where}`;
    const hint = 'rename one of them, or import only the names that you need';
    const related = [
      { node: before.node, message: 'the existing declaration' },
      { node: declaration, message: 'the imported declaration' },
    ];
    context.report({ ...simpleError('name/duplicate', `the ${message}`, hint), related, spot: { node: spot } });
  }
}

/** Declarations of different keywords may share a name. */
function keyOf(declaration: ast.Importable): string {
  return `${wordFor(declaration)} ${declaration.name}`;
}
