/** The tables of all functions and variables of method bodies in `docs/reference/methods.md`. */
import { describeFunctionParam } from '../../language/docs/describe.ts';
import { usageOf } from '../../language/semantics/functions/param-types.ts';
import { MEETING_WORDS, ORIGIN_WORDS } from '../../runtime/bodies/methods/words/asynchrony.ts';
import { FOLD_WORDS } from '../../runtime/bodies/methods/words/folds.ts';
import { ORBIT } from '../../runtime/bodies/methods/words/groups.ts';
import { MATRIX_WORDS } from '../../runtime/bodies/methods/words/matrices.ts';
import { MESSAGE_WORDS } from '../../runtime/bodies/methods/words/messages.ts';
import { ENERGY_WORDS, GRID_WORDS } from '../../runtime/bodies/methods/words/oracles.ts';
import { RANDOM_WORDS } from '../../runtime/bodies/methods/words/random.ts';
import { SAMPLE_WORDS } from '../../runtime/bodies/methods/words/samples.ts';
import { SVD_WORDS } from '../../runtime/bodies/methods/words/singular-values.ts';
import { SMOOTHNESS_WORDS } from '../../runtime/bodies/methods/words/smoothness.ts';
import { TRAINING_WORDS } from '../../runtime/bodies/methods/words/training.ts';
import { VECTOR_WORDS } from '../../runtime/bodies/methods/words/vectors.ts';
import type { Word } from '../../runtime/bodies/methods/words/word.ts';

const HEADING = '## All functions and variables\n';

const GROUPS: Readonly<Record<string, readonly Word[]>> = {
  'a worker': TRAINING_WORDS,
  messages: MESSAGE_WORDS,
  'asynchronous methods': [...ORIGIN_WORDS, ...MEETING_WORDS],
  reductions: FOLD_WORDS,
  'vectors and layers': VECTOR_WORDS,
  matrices: [...MATRIX_WORDS, ...SVD_WORDS, ORBIT],
  'random numbers': RANDOM_WORDS,
  'data sets': SAMPLE_WORDS,
  'smoothness constants': SMOOTHNESS_WORDS,
  'energy-based models': ENERGY_WORDS,
  'kernel methods on a grid': GRID_WORDS,
};

/** The optional parameters below a table. Those that several functions share are listed once. */
function describeOptions(words: readonly Word[]): readonly string[] {
  const options = new Set(words.flatMap(({ params }) => params.filter((param) => param.default !== undefined)));
  const items = [...options].map((option) => {
    const owners = words.filter(({ params }) => params.includes(option)).map(({ name }) => `\`${name}\``);
    return `- In ${owners.join(', ')}: ${describeFunctionParam(option)}`;
  });
  return items.length > 0 ? ['', ...items] : [];
}

/** Replaces everything behind the last heading. */
export function withWords(page: string): string {
  const tables = Object.entries(GROUPS).map(([title, words]) => {
    const rows = words
      .filter(({ shown }) => !shown)
      .map(({ name, params, isName, doc }) => `| \`${isName ? name : usageOf(name, params)}\` | ${doc} |`);
    return [`| ${title} | meaning |`, '| --- | --- |', ...rows, ...describeOptions(words)].join('\n');
  });
  const start =
    'Arguments with a default are optional; hover and `syncline describe` show all parameters. Your own names shadow built-in variables such as `worker`.';
  return `${page.slice(0, page.indexOf(HEADING))}${HEADING}\n${[start, ...tables].join('\n\n')}\n`;
}
