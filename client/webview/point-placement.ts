/** Puts an opened point next to what was clicked, and scrolls no further than is needed to read it. */

/** The fraction of the window's height that the point gets at least. The rest shows what was clicked. */
const MIN_VISIBLE = 0.6;

/** The anchor keeps its position in the window, even if the point was above it. */
export function placeAfter(point: HTMLElement, anchor: HTMLElement): void {
  if (point.previousElementSibling === anchor) return;
  const { top } = anchor.getBoundingClientRect();
  anchor.after(point);
  window.scrollBy(0, anchor.getBoundingClientRect().top - top);
}

/** It leaves room for details that have yet to arrive. */
export function revealPoint(point: HTMLElement): void {
  const { top } = point.getBoundingClientRect();
  if (top < 0) point.scrollIntoView({ block: 'start' });
  else window.scrollBy(0, Math.max(0, top - (1 - MIN_VISIBLE) * window.innerHeight));
}
