/**
 * Adds to the gallery a picture and a section for each paper of its table: what the file says of its paper, its first
 * experiment with a chart, and the result.
 */

import { readFileSync } from 'node:fs';
import { escapeMarkup } from '../../runtime/base/text/markup.ts';
import { partsOf } from './examples-of-page.ts';
import { anchorOf } from './markdown.ts';
import { htmlBlock, type Result, type Shown } from './run-example.ts';

/** The link with which a row begins: a method and its example. */
const ROW = /^\| \[([^\]]+)\]\(\.\.\/\.\.\/examples\/([\w-]+)\.syncline\)/gm;

/** An experiment of one step only evaluates a formula. */
const isWorthShowing = (part: string): boolean =>
  /^experiment /m.test(part) && /^ +chart /m.test(part) && !/\bfor 1 steps\b/.test(part);

export async function withGallery(markdown: string, show: (example: Shown) => Promise<Result>): Promise<string> {
  const sections: string[] = [];
  const cards: string[] = [];
  for (const [, method, name] of markdown.matchAll(ROW)) {
    const text = readFileSync(`examples/${name}.syncline`, 'utf8');
    const [comment = '', statement = ''] = /^\/\*\*(.*?)\*\//s.exec(text) ?? [];
    const parts = partsOf(text.slice(comment.length));
    const shown = parts.find(isWorthShowing);
    if (shown === undefined) throw new Error(`expected an experiment with a chart in examples/${name}.syncline`);
    const experiment = /^experiment (\w+)/m.exec(shown)?.[1];
    const { block, thumbnail } = await show({ text, experiment, withoutAnswer: true, hash: `#example=${name}` });
    cards.push(`<a href="${anchorOf(method)}">${thumbnail}<span>${escapeMarkup(method)}</span></a>`);
    sections.push(
      `## ${method}`,
      statement.replace(/^ \* ?/gm, '').trim(),
      `\`\`\`syncline\n${shown}\n\`\`\`${block}`,
      `::: details The whole file\n\`\`\`syncline\n${text}\`\`\`\n:::`,
    );
  }
  const pictures = htmlBlock(`<div class="gallery">${cards.join('')}</div>`);
  return [markdown, pictures, ...sections].join('\n\n');
}
