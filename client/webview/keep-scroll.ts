/** Keeps the scroll position during a rerun, in which the page is first almost empty and then grows again. */

export interface ScrollKeeper {
  /** To be called before the first view of another run is drawn. */
  hold(): void;
  /** To be called when its last view is drawn. */
  release(): void;
}

/** `table` contains the results table, which scrolls by itself. */
export function createScrollKeeper(table: HTMLElement): ScrollKeeper {
  const { style } = document.body;
  let ofTable: ScrollToOptions | undefined;
  return {
    hold() {
      const scroller = table.querySelector('.scroller');
      ofTable ??= { top: scroller?.scrollTop ?? 0, left: scroller?.scrollLeft ?? 0 };
      style.minHeight = `${window.scrollY + window.innerHeight}px`;
      style.overflowAnchor = 'none';
    },
    release() {
      if (!ofTable) return;
      const scroller = table.querySelector('.scroller');
      if (scroller?.scrollTop === 0) scroller.scrollTo(ofTable);
      ofTable = undefined;
      // Charts with chosen axes and an open point arrive later, so the page stays long enough until the user scrolls.
      window.addEventListener('scroll', () => ofTable ?? Object.assign(style, { minHeight: '', overflowAnchor: '' }), {
        once: true,
      });
    },
  };
}
