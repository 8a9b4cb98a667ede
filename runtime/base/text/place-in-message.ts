/**
 * The file and line at which a plugin or a PyTorch model has failed, as the end of a message. Terminals show it as a link, and the editor
 * reads it back.
 */

export interface PlaceInFile {
  /** With forward slashes. In results, it starts at the folder of the file that was run; older ones have absolute paths. */
  readonly path: string;
  /** From 1. */
  readonly line: number;
}

const PLACE = /^(.* \(at )((?:[A-Za-z]:|\.\.?)?\/.*\.(?:m?[jt]s|py)):([1-9]\d*)\)/m;

/** The path of a `file:` URL, with forward slashes. */
export const pathOfUrl = (url: string): string =>
  decodeURIComponent(url.replace(/[?#].*/, '')).replace(/^file:(?:\/\/\/(?=[A-Za-z]:)|\/\/(?=\/))?/, '');

/** ` (at /home/me/star.ts:12)` for a `file:` URL. */
export const atPlace = ({ url, line }: { readonly url: string; readonly line: number }): string =>
  ` (at ${pathOfUrl(url)}:${line})`;

export function placeInMessage(message: string): PlaceInFile | undefined {
  const found = PLACE.exec(message);
  return found ? { path: found[2], line: Number(found[3]) } : undefined;
}

export const isRelativePlace = (path: string): boolean => /^\.\.?\//.test(path);

/** Changes the path of the place in a message, if it is absolute. */
export const withPlacePath = (message: string, change: (path: string) => string): string =>
  message.replace(PLACE, (whole, start: string, path: string, line: string) =>
    isRelativePlace(path) ? whole : `${start}${change(path)}:${line})`,
  );
