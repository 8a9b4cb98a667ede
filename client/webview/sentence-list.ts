/** A list of warnings, details or notes, hidden while it is empty. */
import { element, prose } from './element.ts';

export interface SentenceList {
  readonly element: HTMLElement;
  show(sentences: readonly string[]): void;
}

export function createSentenceList(name: 'warnings' | 'details' | 'notes'): SentenceList {
  // A long list scrolls, so the keyboard must reach it.
  const root = element('ul', { class: name, 'aria-label': name, tabindex: 0, hidden: true });
  let drawn = '';
  return {
    element: root,
    show(sentences) {
      // Replacing an unchanged list would clear the selection.
      const next = sentences.join('\n');
      if (next === drawn) return;
      drawn = next;
      root.hidden = sentences.length === 0;
      root.replaceChildren(...sentences.map((text) => element('li', {}, ...prose(text))));
    },
  };
}
