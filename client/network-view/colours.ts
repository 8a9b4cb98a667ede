/** The colours that the drawing of a network shares with its keys. */

import { TRANSFER_COLOURS } from '../../runtime/charts/network/transfer-colours.ts';
import type { Theme } from '../webview/theme.ts';

/** In place of the number of a job. */
export const SHARED = -1;

export const jobColour = ({ palette, foreground }: Theme, job: number): string =>
  job === SHARED ? foreground : palette[job % palette.length];

export const transferColour = ({ palette }: Theme, adds: boolean): string =>
  palette[adds ? TRANSFER_COLOURS.adds : TRANSFER_COLOURS.copies];

/** The red of the palette. */
export const faultColour = ({ palette }: Theme): string => palette[4];

/** Of cables without traffic, and of ranks without work. */
export const idleColour = (theme: Theme): string => grey(theme, /dark|light/.test(theme.backdrop) ? 42 : 75);

/** Speeds are grey, so that the colour ramp always means load. `share` is 1 for the fastest cables. */
export const speedColour = (theme: Theme, share: number): string => grey(theme, 30 + 70 * share ** 2);

/** Opaque, because transparent lines would add up where thousands overlap. */
const grey = ({ foreground, background }: Theme, percent: number): string =>
  `color-mix(in srgb, ${foreground} ${percent}%, ${background})`;
