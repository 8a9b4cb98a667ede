/** Tells which warnings give the same advice, so that they can be merged across points. */
import type { Finding } from '../../../runtime/api/issue.ts';

/** A number with its unit, whose prefix depends on the magnitude. */
const QUANTITY = /-?\b\d[\d_,]*(\.\d+)?(e[+-]?\d+)?( ?%| ([kKMGTPE]?i?(B|bit|FLOP|Hz)(\/s)?|[pnuµm]?s|min|h|d)\b)?/g;
const LIST = /#(,? (or |and |x )?#)+/g;
const PLURAL = /(# \w+?)e?s?\b/g;

/** Equal for hints that differ only in numbers. */
export const adviceKey = ({ hint = '' }: Pick<Finding, 'hint'>): string =>
  hint.replace(QUANTITY, '#').replace(LIST, '#').replace(PLURAL, '$1');
