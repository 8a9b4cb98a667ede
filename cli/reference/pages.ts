/** Creates the pages of `docs/reference/`. `npm run docs` writes them; a test fails if the committed ones differ. */

import { type Entry, entriesOf } from '../../language/docs/reference-entries.ts';
import { headingOf, referencePathOf, SHARED_PAGES, sharedPageOf } from '../../language/docs/reference-paths.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import { headingOfCategory, linkToCategory, titleOfCategory } from './index-sections.ts';
import { kindPage } from './kind-page.ts';

const NOTE = '<!-- Written by `npm run docs`; the source texts are in the descriptors and in language/docs. -->';

/**
 * File contents by path below `docs/reference/`, in the order of the index. `answers` has the answer of each kind's
 * experiment, by the same path.
 */
export function referencePages(catalog: Catalog, answers: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const entries = entriesOf(catalog);
  const pages = new Map<string, string>([['README.md', indexPage(entries)]]);
  for (const entry of entries.filter(hasOwnPage)) {
    const file = referencePathOf(entry);
    const kind = catalog.kinds.find(({ category, name }) => category === entry.category && name === entry.name);
    const text = kind ? kindPage(kind, answers.get(file)) : entry.markdown;
    const title = titleOfCategory(entry.category);
    const others = linkToCategory(`All ${title[0].toLowerCase()}${title.slice(1)}`, entry.category);
    pages.set(file, `${NOTE}\n\n# ${entry.name}\n\n${text}\n\n${others}\n`);
  }
  for (const { file, title, intro, categories } of SHARED_PAGES) {
    const shared = entries.filter((entry) => !hasOwnPage(entry) && categories.includes(entry.category));
    const sections = shared.map((entry) => `## ${headingOf(entry)}\n\n${entry.markdown}\n`);
    pages.set(file, `${NOTE}\n\n# ${title}\n\n${intro}\n\n${sections.join('\n')}\n[Reference](README.md)\n`);
  }
  return pages;
}

const hasOwnPage = (entry: Entry): boolean => sharedPageOf(entry) === undefined;

function indexPage(entries: readonly Entry[]): string {
  const categories = [...new Set(entries.map(({ category }) => category))];
  const sections = categories.map((category) => {
    const rows = entries.filter((entry) => entry.category === category).map(indexRow);
    return `## ${headingOfCategory(category)}\n\n| name | summary |\n| --- | --- |\n${rows.join('')}`;
  });
  const intro =
    'This index lists everything that is built in. `syncline describe NAME` prints an entry in a terminal, and the editor shows its summary on hover.';
  return `${NOTE}\n\n# Reference\n\n${intro}\n\n${sections.join('\n')}`;
}

/** Escapes `|`, which would end the cell. */
function indexRow(entry: Entry): string {
  return `| [${headingOf(entry)}](${referencePathOf(entry)}) | ${entry.summary.replaceAll('|', '\\|')} |\n`;
}
