/** Reads the `written` text of a plugin's kind. Unlike built-in texts, it can have any layout, functions and errors. */
import type { Analyze } from '../../language/analyze.ts';
import { elaborated } from '../../language/document-analysis.ts';
import * as ast from '../../language/generated/ast.ts';
import type { ElaboratedFile } from '../../language/semantics/elaborate-file.ts';
import type { Body } from '../../runtime/api/body.ts';
import type { AnyDescriptor, Catalog } from '../../runtime/api/descriptor.ts';
import { argumentFor } from '../../runtime/bodies/written-heads.ts';

/** `refused` says why the kind cannot be exported. */
export type PluginText =
  { readonly body: Body; readonly declarations: ElaboratedFile['declarations'] } | { readonly refused: string };

const texts = new WeakMap<AnyDescriptor, PluginText>();

export const isFromPlugin = ({ category, name }: AnyDescriptor, catalog: Catalog): boolean =>
  catalog.isBuiltIn?.(category, name) === false;

/** `readPluginText` must have been called. */
export const pluginTextOf = (kind: AnyDescriptor): PluginText =>
  texts.get(kind) ?? {
    refused: 'its plugin gives no text in the language; add `written` to its definition, or write it as a body',
  };

export async function readPluginText(kind: AnyDescriptor, catalog: Catalog, analyze: Analyze): Promise<void> {
  if (kind.written === undefined) return;
  let file: ElaboratedFile | undefined;
  const { issues } = await analyze(kind.written, `syncline:/${kind.name}.syncline`, (document) => {
    file = elaborated(document, catalog);
  });
  const error = issues.find(({ severity }) => severity === 'error');
  const refused = `line ${(error?.place.startLine ?? 0) + 1} of \`written\` in its plugin has an error: ${error?.message}`;
  texts.set(kind, error || !file ? { refused } : textIn(file, kind));
}

/** The declaration with the name of the kind, otherwise the last one of its category. */
function textIn(
  { model, bodies, declarations }: ElaboratedFile,
  { category, name, params }: AnyDescriptor,
): PluginText {
  const candidates = model.declarations.filter(ast.isKindDeclaration).filter((one) => one.category === category);
  const declaration = candidates.find((one) => one.name === name) ?? candidates.at(-1);
  const body = declaration && bodies.get(declaration);
  if (typeof body !== 'object') return { refused: `\`written\` in its plugin declares no ${category} with a body` };
  const extra = Object.keys(body.params).find((param) => !Object.hasOwn(params, argumentFor(param)));
  return extra === undefined
    ? { body, declarations }
    : { refused: `\`written\` in its plugin has the parameter \`${extra}\`, which \`params\` lacks` };
}
