/** The comment that states a claim in words: at the end of its line, or else directly above it. */
import type { AstNode } from 'langium';
import { allowancesIn } from '../../suppression/allow-comments.ts';
import { commentedStart } from '../../syntax/commented-start.ts';

const TRAILING_COMMENT = /^[ \t]*(\/\/.*)/;
const DELIMITERS = /^\s*(\/\/+|\/\*+|\*+(?!\/))|\*+\/\s*$/g;
const DISABLED_STATEMENT = /^(expect\s|(let|vary|search)\s.*=|(chart|measure)\s+\w+\(|repeat\s+\d)/;

/** On one line, without its delimiters; empty if there is none. */
export function claimComment(claim: AstNode): string {
  const source = claim.$cstNode;
  if (!source) return '';
  const { fullText } = source.root;
  const trailing = TRAILING_COMMENT.exec(fullText.slice(source.end))?.[1] ?? '';
  return proseOf(trailing) || proseOf(fullText.slice(commentedStart(claim), source.offset));
}

function proseOf(comments: string): string {
  const lines = comments
    .split('\n')
    .filter((line) => allowancesIn(line).length === 0)
    .map((line) => line.replace(DELIMITERS, '').trim());
  // The comments above a statement that is commented out describe that statement.
  const start = lines.findLastIndex((line) => DISABLED_STATEMENT.test(line)) + 1;
  return lines
    .slice(start)
    .filter((line) => line !== '')
    .join(' ');
}
