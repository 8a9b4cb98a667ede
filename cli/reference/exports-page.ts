/** The tables of `docs/reference/plugin-api.md` that list what plugins can import. `npm run docs` writes them. */

import { CATEGORY_NAMES } from '../../runtime/api/categories.ts';
import { markdownTable } from '../../runtime/base/text/markdown-text.ts';
import { PLUGIN_TEMPLATES, type PluginTemplate, startingPoint } from '../../runtime/host/plugins/starting-point.ts';
import { ENTRIES } from '../../runtime/sdk/entries.ts';
import * as params from '../../runtime/sdk/params.ts';
import { withTables } from './formats-page.ts';

const MAIN = 'syncline/plugin';
const isDefinition = (name: string): boolean => name.startsWith('define');

/** A name belongs to the first group that takes it. */
const GROUPS: readonly (readonly [purpose: string, takes: (name: string) => boolean])[] = [
  ['the default export, and the version of this interface', (name) => /plugin/i.test(name)],
  ['define a function', (name) => name === 'defineFunction'],
  [
    'define a kind in each category of the [reference](README.md), with typed arguments',
    (name) => isDefinition(name) && CATEGORY_NAMES.some((category) => name.toLowerCase() === `define${category}`),
  ],
  ["declare parameters by type; `quantity` converts `'16 GB/s'` to base units, for defaults", (name) => name in params],
  ['parameters and metrics that built-in kinds share', (name) => /_(PARAM|METRIC)S?$|Param$/.test(name)],
  ['helpers for networks, methods, layers, charts and scaling laws', () => true],
];

const SUBJECTS: Readonly<Record<string, string>> = {
  base: 'numbers, random streams, text, data files and vector kernels',
  networks: 'network families, grids, links and network files',
  collectives: 'rings, trees, channels and other building blocks of schedules',
  workloads: 'attention, layer costs, step plans and training frameworks',
  training: 'building blocks for optimizers, workers, datasets and neural network layers',
  charts: 'chart series, axes and file export',
  engines: 'the simulators of schedules',
  nccl: 'NCCL log parsing and the NCCL time model',
};

const listOf = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');
const namesOf = (entry: string): string[] => Object.keys(ENTRIES[entry]).sort();

function subjectRow(entry: string): string[] {
  const content = SUBJECTS[entry.slice(MAIN.length + 1)];
  if (content === undefined) throw new Error(`expected a description of \`${entry}\`, found none`);
  return [listOf([entry]), [listOf(namesOf(entry).filter(isDefinition)), content].filter(Boolean).join('; ')];
}

/** What the template of a category imports from the modules for plugins, apart from `definePlugin` and types. */
function essentialsRow({ name }: PluginTemplate): string[] {
  const { source } = startingPoint(name, 'myKind', 'templates');
  const imports = [...source.matchAll(/^import \{([^}]*)\} from '(syncline\/plugin[^']*)';/gm)].map(
    ([, list, entry]) => {
      const names = list.split(',').map((one) => one.trim());
      const values = names.filter((one) => one in ENTRIES[entry] && one !== 'definePlugin');
      const sorted = [...values.filter(isDefinition), ...values.filter((one) => !isDefinition(one))];
      return sorted.length > 0 ? `${listOf(sorted)}${entry === MAIN ? '' : ` from \`${entry}\``}` : '';
    },
  );
  return [listOf([name]), imports.filter(Boolean).join('; ')];
}

export function withExports(page: string): string {
  const groupOf = (name: string) => GROUPS.find(([, takes]) => takes(name));
  const rows = GROUPS.map((group) => [listOf(namesOf(MAIN).filter((name) => groupOf(name) === group)), group[0]]);
  const subjects = Object.keys(ENTRIES).filter((entry) => entry !== MAIN);
  return withTables(page, {
    essentials: markdownTable(['category', 'what its template imports'], PLUGIN_TEMPLATES.map(essentialsRow)),
    exports: markdownTable([`from \`${MAIN}\``, 'purpose'], rows),
    modules: markdownTable(['module', 'content'], subjects.map(subjectRow)),
  });
}
