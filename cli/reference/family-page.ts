/** The page of kinds that differ only in published figures: a table of all, and the description of one of them. */
import { printCitation } from '../../language/docs/describe.ts';
import type { AnyDescriptor, Catalog } from '../../runtime/api/descriptor.ts';
import { markdownTable } from '../../runtime/base/text/markdown-text.ts';
import { asCell } from './kind-page.ts';

type Family = NonNullable<AnyDescriptor['family']>['name'];

const FAMILIES: Readonly<Record<Family, { readonly title: string; readonly described: string }>> = {
  gpus: { title: 'GPUs', described: 'h100' },
  machines: { title: 'Machines', described: 'h100' },
  'language-models': { title: 'Language models', described: 'llama3_8b' },
};

/** Whether the manual describes the kind in full, and not only in a row. */
export const isDescribed = ({ name, family }: AnyDescriptor): boolean =>
  !family || FAMILIES[family.name].described === name;

/** `description` is the page of the described kind, without its title. */
export function familyPage(family: Family, { kinds }: Catalog, description: string): string {
  const { title, described } = FAMILIES[family];
  const members = kinds.flatMap((kind) =>
    kind.family?.name === family ? { name: kind.name, figures: kind.family.figures, cites: kind.cites } : [],
  );
  const sources = [...new Set(members.flatMap(({ cites }) => cites.map(printCitation)))];
  const rows = members.map(({ name, figures, cites }) => [
    `\`${name}\``,
    ...Object.values(figures).map(asCell),
    cites.map((citation) => sources.indexOf(printCitation(citation)) + 1).join(', '),
  ]);
  return [
    `# ${title}`,
    markdownTable(['name', ...Object.keys(members[0].figures), 'source'], rows),
    sources.map((source, i) => `${i + 1}. ${source}`).join('\n'),
    `All of them have the same parameters, and work in the same way. The rest of this page describes \`${described}\`; \`syncline describe NAME\` prints the text for any other.`,
    description,
  ].join('\n\n');
}
