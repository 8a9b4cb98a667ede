/**
 * The tables of `docs/reference/formats.md` that list formats. `npm run docs` writes them; a test fails if the committed ones
 * differ.
 */
import { markdownTable } from '../../runtime/base/text/markdown-text.ts';
import { GRAPH_FORMATS } from '../../runtime/networks/files/formats.ts';
import { EXPORTERS } from '../../runtime/plugins/exporters.ts';

/** A table as Markdown. */
const TABLES = {
  networks: markdownTable(
    ['format', 'source', 'example'],
    GRAPH_FORMATS.map(({ name, source, example }) => [name, source, `\`${example}\``]),
  ),
  results: markdownTable(
    ['format', 'content', 'example'],
    EXPORTERS.map(({ name, summary, extension }) => [
      `[\`${name}\`](exporter/${name}.md)`,
      summary,
      `\`syncline run sweep.syncline --format ${name} > sweep.${extension}\``,
    ]),
  ),
};

export const withFormats = (page: string): string => withTables(page, TABLES);

/** The page with these tables, each between two comments that have its name. */
export function withTables(page: string, tables: Readonly<Record<string, string>>): string {
  return Object.entries(tables).reduce((text, [id, table]) => {
    const [begin, end] = [`<!-- ${id}: written by \`npm run docs\` -->`, `<!-- end of ${id} -->`];
    const [from, to] = [text.indexOf(begin), text.indexOf(end)];
    if (from < 0 || to < from) throw new Error(`expected a place for \`${id}\` in the page, found none`);
    return `${text.slice(0, from + begin.length)}\n\n${table}\n\n${text.slice(to)}`;
  }, page);
}
