/**
 * Reference pages as read-only documents that the server provides: `syncline-reference:/topology/torus.md`. The query
 * of the URI is the file that asked, because plugins can give it other kinds.
 */
import { type LangiumDocument, URI } from 'langium';
import type { LangiumSharedServices, TextDocumentContentProvider } from 'langium/lsp';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { Catalogs } from '../../catalogs.ts';
import { describeDiagnostic } from '../../docs/diagnostics/describe-diagnostic.ts';
import { DIAGNOSTICS } from '../../docs/diagnostics/list.ts';
import { type EntryCategory, entriesOf } from '../../docs/reference-entries.ts';

export const REFERENCE_SCHEME = 'syncline-reference';

/** A page; metrics with the same name share one. */
export interface PageName {
  readonly category: EntryCategory | 'diagnostic';
  readonly name: string;
}

export function pageUri({ category, name }: PageName, from: Pick<LangiumDocument, 'uri'>): string {
  return addressOf({ category, name }, from.uri.toString());
}

function addressOf({ category, name }: PageName, from: string | undefined): string {
  return URI.from({ scheme: REFERENCE_SCHEME, path: `/${category}/${name}.md`, query: from }).toString();
}

/** Lists all pages for the kinds of a file, or for the built-in ones. */
export const REFERENCE_REQUEST = 'syncline/reference';

export interface ListedPage extends PageName {
  readonly summary: string;
  readonly uri: string;
}

/** In the order of the manual. `from` is the file whose kinds are listed. */
export function listPages(catalog: Catalog, from: string | undefined): readonly ListedPage[] {
  const entries = new Map(entriesOf(catalog).map((entry) => [`${entry.category}/${entry.name}`, entry]));
  const diagnostics = DIAGNOSTICS.map((doc) => ({
    category: 'diagnostic' as const,
    name: doc.code,
    summary: doc.when,
  }));
  return [...entries.values(), ...diagnostics].map(({ category, name, summary }) => ({
    category,
    name,
    summary,
    uri: addressOf({ category, name }, from),
  }));
}

/** The catalog of a file that may not be open, such as the last file of the window after a restart. */
export function catalogAt(uri: string | undefined, catalogs: Catalogs): Catalog {
  return catalogs({ uri: URI.parse(uri || 'untitled:none') });
}

/** The page as Markdown; `undefined` if it does not exist. */
export function pageText({ category, name }: PageName, catalog: Catalog): string | undefined {
  if (category === 'diagnostic') {
    const doc = DIAGNOSTICS.find(({ code }) => code === name);
    return doc && `# ${name}\n\n${describeDiagnostic(doc)}\n`;
  }
  const entries = entriesOf(catalog).filter((entry) => entry.category === category && entry.name === name);
  if (entries.length === 0) return undefined;
  return `# ${name}\n\n${entries.map(({ markdown }) => markdown).join('\n\n')}\n`;
}

export class ReferencePages implements TextDocumentContentProvider {
  readonly schemes = [REFERENCE_SCHEME];
  private readonly catalogs: Catalogs;

  constructor(_shared: LangiumSharedServices, catalogs: Catalogs) {
    this.catalogs = catalogs;
  }

  async provideTextDocumentContent({ uri }: { readonly uri: string }): Promise<{ text: string } | undefined> {
    const { path, query } = URI.parse(uri);
    const [, category, name] = /^\/([^/]+)\/(.+)\.md$/.exec(path) ?? [];
    if (!category) return undefined;
    const text = pageText({ category: category as PageName['category'], name }, catalogAt(query, this.catalogs));
    return text === undefined ? undefined : { text };
  }
}
