/** Explains an unknown name that stands for `true` or `false`: `True`, `flase`, `no`. */
import type { Issue } from '../../../runtime/api/issue.ts';
import type { Expectation } from '../expectation.ts';
import { code, replaceBy, replaceLikelyBy, simpleError } from '../issues.ts';
import { isCloseTypoOf, isTypoOf } from './nearest.ts';

const SYNONYMS = new Map([
  ['true', /^(yes|y|t|enabled?)$/i],
  ['false', /^(no|n|f|off|none|null|disabled?)$/i],
]);

/** Outside of boolean parameters, only other spellings of the two words are recognized. */
export function unknownBoolean(name: string, expected: Expectation | undefined): Issue | undefined {
  const message = `there is no name ${code(name)}`;
  const words = [...SYNONYMS.keys()];
  const same = words.find((word) => isCloseTypoOf(name, word));
  if (same)
    return simpleError('name/unknown', message, `write ${code(same)}`, [
      replaceLikelyBy(same, same === name.toLowerCase()),
    ]);
  if (expected?.param?.kind !== 'boolean') return undefined;
  const meant = words.find((word) => isTypoOf(name, word) || SYNONYMS.get(word)?.test(name));
  const fixes = meant ? [replaceLikelyBy(meant)] : words.map(replaceBy);
  return simpleError('name/unknown', message, `${expected.what} is \`true\` or \`false\``, fixes);
}
