/**
 * The templates of plugins: files of `templates/plugin/` that are checked and tested like the sources, with a name to
 * replace.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { CATEGORIES, CATEGORY_NAMES } from '../../api/categories.ts';
import type { Category } from '../../api/descriptor.ts';

export interface PluginTemplate {
  readonly name: string;
  /** The category of its kind. */
  readonly category: Category | 'function';
  readonly summary: string;
}

/** One per category, one for a function, and the templates whose kind is derived from a few facts. */
export const PLUGIN_TEMPLATES: readonly PluginTemplate[] = [
  ...CATEGORY_NAMES.map((name) => ({ name, category: name, summary: CATEGORIES[name].summary })),
  { name: 'function', category: 'function', summary: 'a function for expressions, such as a solver' },
  { name: 'machine', category: 'topology', summary: 'nodes of GPUs, from their data sheet' },
  { name: 'gpu', category: 'accelerator', summary: 'a GPU, from its data sheet' },
  { name: 'model', category: 'workload', summary: 'a language model, from its sizes' },
  { name: 'networkFormat', category: 'topology', summary: 'a reader of network files' },
];

/** The name of the kind in all templates. */
const NAME = /myKind/g;

export interface StartingPoint {
  readonly source: string;
  /** A `.syncline` file that uses the kind. */
  readonly example: string;
  /** Files that the example reads, by name. */
  readonly beside: Readonly<Record<string, string>>;
}

/** `templates` is the folder of all templates. */
export function startingPoint(template: string, name: string, templates: string): StartingPoint {
  const read = (file: string) => readFileSync(path.join(templates, 'plugin', file), 'utf8').replace(NAME, name);
  const example = read(`${template}.syncline`);
  const named = [...example.matchAll(/"\.\/([^"]+)"/g)].map(([, file]) => file);
  const beside = named.filter((file) => existsSync(path.join(templates, 'plugin', file)));
  return {
    source: read(`${template}.ts`),
    example,
    beside: Object.fromEntries(beside.map((file) => [file, read(file)])),
  };
}
