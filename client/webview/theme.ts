/**
 * Reads the colours of the current VS Code theme from the `--vscode-*` variables, because a canvas cannot use CSS
 * variables.
 */

import type { Backdrop } from '../../runtime/charts/drawing/colour-ramp.ts';
import { COLOURS } from '../../runtime/charts/files/file-colours.ts';
import { mixedColour } from './charts/mixed-colour.ts';
import { opaque } from './charts/opaque.ts';

export interface Theme {
  /** Background type for the colour ramp; `black` and `white` are high-contrast themes. */
  readonly backdrop: Backdrop;
  readonly foreground: string;
  readonly faint: string;
  readonly grid: string;
  readonly axis: string;
  readonly background: string;
  readonly tooltipBackground: string;
  readonly tooltipBorder: string;
  readonly tooltipForeground: string;
  readonly fontFamily: string;
  readonly fontSize: number;
  /** Colours of series, in order. */
  readonly palette: readonly string[];
}

/**
 * Adjacent colours also differ in lightness, for colour-blind users. After the colours of the theme come mixtures of
 * them. Yellow is last, because many themes have a similar orange.
 */
const PALETTE: readonly (readonly [name: string, mixedWith?: string, share?: number])[] = [
  ['blue'],
  ['orange'],
  ['green'],
  ['purple'],
  ['red'],
  ['blue', 'green', 0.55],
  ['foreground'],
  ['red', 'purple', 0.6],
  ['orange', 'foreground', 0.55],
  ['yellow'],
];

export function readTheme(): Theme {
  const style = getComputedStyle(document.documentElement);
  const read = (names: readonly string[], fallback: string) => {
    for (const name of names) {
      const value = style.getPropertyValue(`--vscode-${name}`).trim();
      if (value !== '') return value;
    }
    return fallback;
  };
  const foreground = read(['foreground'], 'CanvasText');
  const colourNamed = (name: string) =>
    opaque(name === 'foreground' ? foreground : read([`charts-${name}`], foreground));
  const highContrast = document.body.classList.contains('vscode-high-contrast');
  return {
    backdrop: backdropOf(document.body.classList),
    foreground,
    faint: read(highContrast ? ['foreground'] : ['descriptionForeground'], foreground),
    grid: highContrast ? withAlpha(foreground, 0.25) : withAlpha(foreground, 0.1),
    axis: highContrast ? foreground : withAlpha(foreground, 0.35),
    background: read(['editor-background'], 'Canvas'),
    tooltipBackground: read(['editorHoverWidget-background', 'editor-background'], 'Canvas'),
    tooltipBorder: read(['contrastBorder', 'editorHoverWidget-border'], foreground),
    tooltipForeground: read(['editorHoverWidget-foreground', 'foreground'], foreground),
    fontFamily: read(['font-family'], 'sans-serif'),
    fontSize: Number.parseFloat(read(['font-size'], '13px')) || 13,
    palette: [
      ...PALETTE.map(([name, other, share = 0.5]) =>
        other ? mixedColour(colourNamed(name), colourNamed(other), share) : colourNamed(name),
      ),
      // Further mixtures would look like the colours above.
      ...COLOURS.slice(PALETTE.length),
    ],
  };
}

function backdropOf(classes: DOMTokenList): Backdrop {
  // The light high-contrast theme has both classes.
  if (classes.contains('vscode-high-contrast-light')) return 'white';
  if (classes.contains('vscode-high-contrast')) return 'black';
  return classes.contains('vscode-light') ? 'light' : 'dark';
}

/** Calls back once after each change of the theme. */
export function onThemeChange(callback: () => void): void {
  let pending = false;
  const later = () => {
    if (pending) return;
    pending = true;
    requestAnimationFrame(() => {
      pending = false;
      callback();
    });
  };
  const observer = new MutationObserver(later);
  observer.observe(document.body, { attributes: true, attributeFilter: ['class'] });
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['style'] });
}

function withAlpha(colour: string, alpha: number): string {
  return `color-mix(in srgb, ${colour} ${alpha * 100}%, transparent)`;
}
