/**
 * Checks whether a rename changes the meaning of a name. All files involved are linked with the old and the new name,
 * and every reference is compared. This finds all ways in which one declaration can hide another, without a rule for
 * each.
 */

import { type AstNode, AstUtils, type LangiumDocument, type LangiumDocuments, TextDocument, URI } from 'langium';
import type { TextEdit } from 'vscode-languageserver';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { Catalogs } from '../catalogs.ts';
import { elaborated } from '../document-analysis.ts';
import * as ast from '../generated/ast.ts';
import type { SynclineServices } from '../module.ts';
import { isDeclared } from '../semantics/bodies/declared-kinds.ts';
import { code } from '../semantics/issues.ts';
import { lineOf } from '../semantics/lines/line-of.ts';
import { measuresReadBy } from '../semantics/names/measure-references.ts';
import { referredName } from '../semantics/names/referred-name.ts';
import { resolveName } from '../semantics/names/resolve.ts';
import { importedTrees, wordFor } from '../semantics/names/visible-declarations.ts';

export type Changes = Readonly<Record<string, readonly TextEdit[]>>;

/** `undefined` if no meaning changes; otherwise a sentence with the first change. */
export type TryRename = (changes: Changes, newName: string, documents: LangiumDocuments) => Promise<string | undefined>;

/** The language services are created at the first rename and kept. */
export function createRenameTrial(create: () => SynclineServices, catalogs: Catalogs): TryRename {
  let services: SynclineServices | undefined;
  let last: Promise<unknown> = Promise.resolve();
  const attempt: TryRename = async (changes, newName, documents) => {
    services ??= create();
    const texts = textsAround(changes, documents);
    const before = await read(texts, services, catalogs);
    const edited = new Map([...texts].map(([uri, text]) => [uri, applied(uri, text, changes[uri])]));
    const after = await read(edited, services, catalogs);
    return differenceOf(before, after, newName);
  };
  // Attempts run one after the other, because they share the document store.
  return (...args) => {
    const result = last.then(() => attempt(...args));
    last = result.catch(() => undefined);
    return result;
  };
}

const applied = (uri: string, text: string, edits: readonly TextEdit[] = []): string =>
  TextDocument.applyEdits(TextDocument.create(uri, '', 0, text), [...edits]);

/** The texts of changed files, of files that import them, and of all their imports. */
function textsAround(changes: Changes, documents: LangiumDocuments): ReadonlyMap<string, string> {
  const all = documents.all.toArray();
  const isChanged = (document: LangiumDocument | undefined) => document && changes[document.uri.toString()];
  const texts = new Map<string, string>();
  for (const document of all) {
    const trees = importedTrees(document.parseResult.value as ast.Model).map((tree) => tree.$document);
    if (![document, ...trees].some(isChanged)) continue;
    for (const one of [document, ...trees]) if (one) texts.set(one.uri.toString(), one.textDocument.getText());
  }
  return texts;
}

/** The meaning of a reference. */
interface Meaning {
  readonly name: string;
  readonly line: number;
  /** Identifies the declaration, independent of its name. */
  readonly key: string;
  /** `the axis`, `the metric` */
  readonly what: string;
}

interface Reading {
  readonly names: readonly Meaning[];
  readonly errors: readonly { readonly line: number; readonly code: string; readonly message: string }[];
}

async function read(
  texts: ReadonlyMap<string, string>,
  { shared, background }: SynclineServices,
  catalogs: Catalogs,
): Promise<ReadonlyMap<string, Reading>> {
  const { DocumentBuilder, LangiumDocuments: documents, LangiumDocumentFactory: factory } = shared.workspace;
  const loaded = [...texts].map(([uri, text]) => factory.fromString(text, URI.parse(uri)));
  try {
    for (const document of loaded) documents.addDocument(document);
    await DocumentBuilder.build(loaded, { validation: false });
    return new Map(loaded.map((document) => [document.uri.toString(), readingOf(document, catalogs(document))]));
  } finally {
    for (const { uri } of documents.all.toArray()) {
      documents.deleteDocument(uri);
      background.forget(uri);
    }
  }
}

function readingOf(document: LangiumDocument, catalog: Catalog): Reading {
  const { parserErrors, lexerErrors, value } = document.parseResult;
  const names = AstUtils.streamAst(value)
    .flatMap((node) => meaningOf(node, catalog) ?? [])
    .toArray();
  const unread = [...parserErrors, ...lexerErrors].map(({ message }) => ({ line: 0, code: 'syntax', message }));
  const wrong = elaborated(document, catalog).issues.filter(({ severity }) => severity !== 'info');
  const errors = wrong.map(({ code: kind, message, spot }) => ({ line: lineOf(spot.node), code: kind, message }));
  return { names, errors: [...unread, ...errors] };
}

function meaningOf(node: AstNode, catalog: Catalog): Meaning | undefined {
  const of = (key: string, what: string): Meaning => ({
    name: 'target' in node || 'axis' in node || 'member' in node ? referredName(node as ast.NameReference) : '',
    line: lineOf(node),
    key,
    what,
  });
  const declared = (target: AstNode): Meaning => of(keyOf(target), wordOf(target));
  if (ast.isAxisArgument(node)) return node.axis?.ref && declared(node.axis.ref);
  if (ast.isMember(node)) return node.member?.ref && declared(node.member.ref);
  if (ast.isImportedName(node)) return node.target?.ref && declared(node.target.ref);
  if (!ast.isNameReference(node)) return undefined;
  const meaning = resolveName(node, catalog);
  if (!meaning) return of('', 'nothing');
  const measures = measuresReadBy(node, catalog);
  if (measures.length > 0) return of(measures.map(keyOf).join(), 'the measured value');
  switch (meaning.is) {
    case 'axis':
      return declared(meaning.axis);
    case 'local':
      return declared(meaning.local);
    case 'let':
    case 'declaration':
    case 'ownFunction':
      return declared(meaning.declaration);
    case 'kind': {
      const { descriptor } = meaning;
      return isDeclared(descriptor)
        ? declared(descriptor.declaration)
        : of(`${descriptor.category} ${descriptor.name}`, `the ${descriptor.category}`);
    }
    default:
      return of(`${meaning.is} ${referredName(node)}`, WORDS[meaning.is]);
  }
}

const WORDS = {
  given: 'a built-in input of the body',
  givenFunction: 'the function',
  choice: 'the choice',
  metric: 'the metric',
  function: 'the function',
  fold: 'the function',
} as const;

/** The file and the path in its syntax tree, which do not change with a name. */
function keyOf(target: AstNode): string {
  const path: string[] = [];
  for (let node: AstNode | undefined = target; node; node = node.$container)
    path.push(`${node.$containerProperty ?? ''}${node.$containerIndex ?? ''}`);
  return `${AstUtils.getDocument(target).uri.toString()} ${path.join('/')}`;
}

function wordOf(target: AstNode): string {
  if (ast.isAxis(target)) return 'the axis';
  if (ast.isLetDeclaration(target) && ast.isExperiment(target.$container)) return 'the column';
  if (ast.isDeclaration(target)) return `the ${wordFor(target)}`;
  return ast.isParameter(target) ? 'the parameter' : 'the variable';
}

function differenceOf(
  before: ReadonlyMap<string, Reading>,
  after: ReadonlyMap<string, Reading>,
  newName: string,
): string | undefined {
  for (const [uri, { names, errors }] of after) {
    const old = before.get(uri);
    const where = (line: number): string =>
      after.size === 1 ? `on line ${line}` : `on line ${line} of ${code(uri.split('/').pop() ?? uri)}`;
    const fresh = errors.find(
      (error) => !old?.errors.some((known) => known.code === error.code && known.line === error.line),
    );
    const other = names.findIndex(({ key }, index) => key !== old?.names[index]?.key);
    const [was, is] = [old?.names[other], names[other]];
    // After a syntax error all names differ, so only the error is reported.
    if (is && was && fresh?.code !== 'syntax') {
      const now = is.what === 'nothing' ? 'nothing' : `${is.what} ${code(is.name)}`;
      const name = was.name === is.name ? code(is.name) : `${code(was.name)}, renamed to ${code(is.name)},`;
      return `${name} ${where(is.line)} would mean ${now} instead of ${was.what} ${code(was.name)}`;
    }
    if (fresh)
      return fresh.code === 'syntax'
        ? `a line with ${code(newName)} could not be read`
        : `${where(fresh.line)}: ${fresh.message}`;
  }
  return undefined;
}
