/** Resolves paths in a file relative to that file. */
import { type AstNode, AstUtils, type URI, UriUtils } from 'langium';
import type * as ast from '../../generated/ast.ts';

/** Each build follows the imports of all files. */
const known = new WeakMap<ast.Import, { readonly path: string | undefined; readonly uri: URI | undefined }>();

export function importedUri(node: ast.Import, path: string | undefined): URI | undefined {
  const before = known.get(node);
  if (before && before.path === path) return before.uri;
  const uri = uriFrom(node, path);
  known.set(node, { path, uri });
  return uri;
}

export function uriFrom(node: AstNode, path: string | undefined): URI | undefined {
  return path ? uriBeside(AstUtils.getDocument(node).uri, path) : undefined;
}

/** Unpaired surrogates, which occur while a text is edited, cannot be encoded in a URI and are replaced. */
export function uriBeside(file: URI, path: string): URI {
  return UriUtils.resolvePath(UriUtils.dirname(file), path.replaceAll(/\p{Surrogate}/gu, '\ufffd'));
}
