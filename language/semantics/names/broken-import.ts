/** The issue of a declaration that is used and has an error in another file. */
import { AstUtils } from 'langium';
import { fileTextsOf, lacksModels } from '../../data-files.ts';
import * as ast from '../../generated/ast.ts';
import type { SpottedIssue } from '../context.ts';
import { simpleError } from '../issues.ts';
import { downloadHint } from '../setup-hints.ts';
import { uriFrom } from './imported-uri.ts';

export function brokenImport(declaration: ast.Importable): Omit<SpottedIssue, 'spot'> {
  const document = AstUtils.getDocument(declaration);
  const file = document.uri.path.split('/').pop();
  const missing = AstUtils.streamAst(declaration).filter(ast.isText).find(namesMissingFile);
  if (missing) {
    const message = `\`${declaration.name}\` in \`${file}\` reads \`${missing.value}\`, which does not exist`;
    const hint = downloadHint(document) ?? 'create the file, or correct its path';
    return { ...simpleError('import/broken', message, hint), needsSetup: true };
  }
  const message = `\`${declaration.name}\` has an error in its declaration, in \`${file}\``;
  return { ...simpleError('import/broken', message, 'correct it in that file'), needsSetup: lacksModels(document) };
}

function namesMissingFile(node: ast.Text): boolean {
  const texts = fileTextsOf(AstUtils.getDocument(node));
  const address = String(uriFrom(node, node.value ?? ''));
  return texts?.has(address) === true && texts.get(address) === undefined;
}
