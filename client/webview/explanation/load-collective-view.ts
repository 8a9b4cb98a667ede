/** Loads the view of opened collectives on demand, so that its code does not delay the first chart. */
import { element } from '../element.ts';
import type { createCollectiveView } from './collective-view.ts';

type Factory = typeof createCollectiveView;

declare global {
  interface Window {
    createCollectiveView?: Factory;
  }
}

const panelScript = (document.currentScript as HTMLScriptElement | null)?.src;

/** Resolves with `undefined` if the script cannot be loaded. */
export function loadCollectiveView(): Promise<Factory | undefined> {
  return new Promise((resolve) => {
    const finish = (): void => resolve(window.createCollectiveView);
    if (window.createCollectiveView) return finish();
    const script = element('script', { src: new URL('explanation.js', panelScript).href });
    script.addEventListener('load', finish);
    script.addEventListener('error', finish);
    document.head.append(script);
  });
}
