/** The files and anchors of the generated pages in docs/reference. */
import type { Entry, EntryCategory } from './reference-entries.ts';

/** `of` is missing if it is not known to which kind a metric belongs. */
type Named = Pick<Entry, 'category' | 'name'> & { readonly of?: string };

/** Categories with one page for all entries; the others have a page per kind. */
export const SHARED_PAGES: readonly {
  readonly file: string;
  readonly title: string;
  readonly categories: readonly EntryCategory[];
}[] = [
  { file: 'metrics.md', title: 'Metrics', categories: ['metric'] },
  { file: 'functions.md', title: 'Functions and variables', categories: ['function', 'fold', 'variable'] },
  { file: 'statements.md', title: 'Measures, keywords and types', categories: ['measure', 'keyword', 'type'] },
];

/** Metrics that are kinds have their own page; those of problems and optimizers share one. */
export const sharedPageOf = ({ category, of }: Named): (typeof SHARED_PAGES)[number] | undefined =>
  category === 'metric' && of === '' ? undefined : SHARED_PAGES.find(({ categories }) => categories.includes(category));

/** Several problems can have a metric of the same name. */
export const headingOf = ({ name, of }: Named): string => (of ? `${name} of ${of}` : name);

/** The file below docs/reference, with the anchor of the entry on a shared page. */
export function referencePathOf(entry: Named): string {
  const shared = sharedPageOf(entry);
  if (!shared) return `${entry.category}/${entry.name}.md`;
  if ((entry.category === 'metric' || entry.category === 'variable') && entry.of === undefined) return shared.file;
  return `${shared.file}#${headingOf(entry).toLowerCase().replaceAll(' ', '-')}`;
}

/** The anchor of a code in docs/reference/diagnostics.md, by the rule of GitHub. */
export const anchorOfCode = (code: string): string => code.replaceAll('/', '');
