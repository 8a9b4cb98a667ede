/** The comments of a declaration, which its plan does not have, handed out in the order of the text. */
import type { AstNode } from 'langium';
import type * as ast from '../../language/generated/ast.ts';
import { docOf } from '../../language/semantics/names/doc-comment.ts';
import { commentedStart } from '../../language/syntax/commented-start.ts';
import { comment, docstring, indented } from './python-text.ts';

export interface Comments {
  /** Python's lines for the comments that begin before this offset and have not been taken. */
  before(offset: number): string[];
  /** The comment on the last line of a statement, with the spaces before it; empty if there is none. */
  after(node: AstNode): string;
}

const TOKENS = /"(?:[^"\\\n\r]|\\.)*"|\/\*[\s\S]*?\*\/|\/\/[^\n\r]*/g;

const contentOf = (token: string): string =>
  token.startsWith('//')
    ? token.slice(2).trim()
    : token
        .slice(2, -2)
        .replace(/^[ \t]*\*? ?/gm, '')
        .trim();

function commentsBetween(text: string, start: number, end: number, keepsDocs = true): Comments {
  const left = [...text.slice(start, end).matchAll(TOKENS)]
    .filter(([token]) => !token.startsWith('"') && (keepsDocs || !token.startsWith('/**')))
    .map((found) => ({ offset: start + found.index, lines: comment(contentOf(found[0])) }));
  return {
    before(offset) {
      const count = left.filter((one) => one.offset < offset).length;
      return left.splice(0, count).flatMap(({ lines }) => lines);
    },
    after({ $cstNode: node }) {
      const [next] = left;
      const isBeside =
        node &&
        next?.lines.length === 1 &&
        next.offset >= node.end &&
        /^[ \t}]*$/.test(text.slice(node.end, next.offset));
      return isBeside ? `  ${left.shift()?.lines[0]}` : '';
    },
  };
}

export const commentsIn = ({ $cstNode: node }: AstNode): Comments =>
  commentsBetween(node?.root.fullText ?? '', node?.offset ?? 0, node?.end ?? 0);

/** A Python definition with the comments above its declaration. The doc comment of a function becomes its docstring. */
export function withComments(declaration: ast.Declaration, lines: readonly string[]): readonly string[] {
  const { root, offset = 0 } = declaration.$cstNode ?? {};
  const isFunction = lines[0].startsWith('def ');
  const above = commentsBetween(root?.fullText ?? '', commentedStart(declaration), offset, !isFunction).before(offset);
  const doc = isFunction ? docOf(declaration) : '';
  const inside = lines.findIndex((line) => line.endsWith(':')) + 1;
  return [...above, ...lines.slice(0, inside), ...(doc ? indented(docstring(doc)) : []), ...lines.slice(inside)];
}
