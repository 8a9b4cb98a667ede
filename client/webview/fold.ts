/** A collapsible card with a title and a count. It stays in the page, so updates keep its state and the focus. */
import { element } from './element.ts';

export interface Fold {
  readonly element: HTMLDetailsElement;
  /** The card is hidden if the count is 0. */
  setCount(count: number): void;
}

export interface FoldState {
  /** The titles of the open folds. */
  readonly unfolded: Set<string>;
  onToggle(): void;
}

export function createFold(title: string, { unfolded, onToggle }: FoldState, ...content: readonly Node[]): Fold {
  const counter = element('span', { class: 'count' });
  const summary = element('summary', {}, title, ' ', counter);
  const root = element('details', { class: 'card fold', open: unfolded.has(title), hidden: true }, summary, ...content);
  root.addEventListener('toggle', () => {
    if (root.open) unfolded.add(title);
    else unfolded.delete(title);
    onToggle();
  });
  return {
    element: root,
    setCount(count) {
      root.hidden = count === 0;
      counter.textContent = String(count);
    },
  };
}
