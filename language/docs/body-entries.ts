/** Reference entries for the functions and variables that bodies and charts have without declaring them. */
import { METHOD_CATEGORIES } from '../../runtime/api/body.ts';
import { LIST_FUNCTIONS } from '../../runtime/base/expr/list-functions.ts';
import { MESSAGE_SIZE } from '../../runtime/bodies/functions/message-size.ts';
import { NETWORK_FUNCTIONS, NETWORK_NAMES } from '../../runtime/bodies/functions/network-names.ts';
import { RANDOM_FUNCTIONS } from '../../runtime/bodies/functions/random-functions.ts';
import { GIVEN_NAMES } from '../../runtime/bodies/methods/given-names.ts';
import { WORDS } from '../../runtime/bodies/methods/words/words.ts';
import { OF_CHARTS } from '../semantics/bodies/given-names.ts';
import { type Signature, signatureOfWord } from '../semantics/functions/signatures.ts';
import { orList } from '../semantics/issues.ts';
import { describeFunction, fence } from './describe.ts';
import type { Entry } from './reference-entries.ts';

const inBodies = (categories: readonly string[]): string => `Available in the body of ${orList(categories)}.`;

function variableEntry({ name, doc }: Pick<Signature, 'name' | 'doc'>, of: string, where: string): Entry {
  return {
    category: 'variable',
    name,
    summary: doc,
    of,
    markdown: `${fence(name)}\n\n**variable** — ${doc}\n\n${where}`,
  };
}

function functionEntry(signature: Signature, of: string, where: string): Entry {
  const { name, doc } = signature;
  return { category: 'function', name, summary: doc, of, markdown: `${describeFunction(signature)}\n\n${where}` };
}

export const bodyEntries = (): Entry[] => [
  ...WORDS.filter(({ shown }) => !shown).map((word) => {
    const where = inBodies(word.in ?? METHOD_CATEGORIES);
    return word.isName ? variableEntry(word, 'methods', where) : functionEntry(signatureOfWord(word), 'methods', where);
  }),
  ...Object.entries(GIVEN_NAMES).flatMap(([category, names]) =>
    names.map((given) => variableEntry(given, `${category}s`, inBodies([category]))),
  ),
  ...[...NETWORK_NAMES, MESSAGE_SIZE].map((given) => variableEntry(given, 'algorithms', inBodies(['algorithm']))),
  ...[...NETWORK_FUNCTIONS, ...RANDOM_FUNCTIONS].map((fn) =>
    functionEntry(fn, 'algorithms', inBodies(['algorithm', 'topology', 'fn'])),
  ),
  ...LIST_FUNCTIONS.map((fn) =>
    functionEntry(fn, 'lists', 'Available in algorithms, topologies, functions and constants.'),
  ),
  ...OF_CHARTS.names.map((given) => variableEntry(given, 'charts', 'Available in a `chart` line.')),
];
