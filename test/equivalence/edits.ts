/** Applies the changes of a rewrite to the text of a program. */
import type { Program } from './observe.ts';
import type { Range } from './places.ts';

export interface Edit extends Range {
  readonly text: string;
  /** What the new text needs: a line of the experiment, a declaration, or a declaration in an imported file. */
  readonly line?: string;
  readonly declaration?: string;
  readonly imported?: string;
}

const contains = (outer: Range, inner: Range): boolean => outer.start <= inner.start && inner.end <= outer.end;

/** Of nested edits, the earlier one in the list applies. */
export function withoutNested<T extends Range>(edits: readonly T[]): T[] {
  const kept: T[] = [];
  for (const edit of edits) if (!kept.some((other) => contains(other, edit) || contains(edit, other))) kept.push(edit);
  return kept;
}

/** `offset` is the position of `text` in the file. */
export const replaced = (text: string, edits: readonly Edit[], offset = 0): string =>
  edits
    .toSorted((a, b) => b.start - a.start)
    .reduce((whole, edit) => whole.slice(0, edit.start - offset) + edit.text + whole.slice(edit.end - offset), text);

/** The text must end with its experiment. */
export function edited(text: string, all: readonly Edit[]): Program {
  const edits = withoutNested(all);
  const joined = (part: 'line' | 'declaration' | 'imported', indent = ''): string =>
    edits.map((edit) => (edit[part] ? `${indent}${edit[part]}\n` : '')).join('');
  const changed = replaced(text, edits).replace(/^ +\n/gm, '');
  const main = `${changed.slice(0, changed.lastIndexOf('}'))}${joined('line', '  ')}}\n${joined('declaration')}`;
  const imported = joined('imported');
  return imported ? { main: `import "./other.syncline"\n${main}`, imported } : { main };
}
