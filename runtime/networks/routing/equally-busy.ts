/** Decides whether a busy link stands out, or is only one of many with about the same load. */
import type { EquallyBusy } from '../../api/training.ts';

/** Random messages and the end of a run make symmetric links differ by a few per cent. */
const TOLERANCE = 0.05;

/** `times` are the busy times by link. `undefined` if no link of another cable is about as busy as `link`. */
export function equallyBusy(
  times: ArrayLike<number>,
  link: number,
  cableOf: (link: number) => number | string,
): EquallyBusy | undefined {
  const used = Array.from(times, (_, id) => id).filter((id) => times[id] > 0);
  const equal = used.filter((id) => Math.abs(times[id] - times[link]) <= TOLERANCE * times[link]);
  if (equal.every((id) => cableOf(id) === cableOf(link))) return undefined;
  return { nLinks: equal.length, areFew: 2 * equal.length < used.length };
}
