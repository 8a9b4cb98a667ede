/** Names close to a misspelt one, best first, for hints and quick fixes. */
import distance from 'leven';

export function nearest(name: string, candidates: Iterable<string>, most = 3): string[] {
  const lower = name.toLowerCase();
  // A single letter is similar to nothing.
  const limit = Math.floor(name.length / 2);
  const all = [...new Set(candidates)];
  const same = sameNames(name, all);
  if (same.length > 0) return same.slice(0, most);
  /** Mistakes are rarer at the start of a name, and a beginning is likelier than another name with a wrong letter. */
  const start = (candidate: string): number => [...lower, ' '].findIndex((letter, i) => letter !== candidate[i]);
  return all
    .map((candidate) => ({ candidate, far: distanceTo(lower, candidate.toLowerCase()) }))
    .filter(({ far }) => far <= limit)
    .map((near) => ({
      ...near,
      isSwap: Number(isSwapOf(name, near.candidate)),
      alike: start(near.candidate.toLowerCase()),
      edits: distance(name, near.candidate),
    }))
    .sort(
      (a, b) =>
        a.far - b.far ||
        b.isSwap - a.isSwap ||
        b.alike - a.alike ||
        a.edits - b.edits ||
        a.candidate.localeCompare(b.candidate, 'en'),
    )
    .slice(0, most)
    .map(({ candidate }) => candidate);
}

export const plainName = (name: string): string => name.toLowerCase().replace(/[_-]/g, '');

/** The candidates that differ only in case and underscores: `H100`, `micro_batch`. */
export const sameNames = (name: string, candidates: readonly string[]): string[] =>
  candidates.filter((candidate) => candidate !== name && plainName(candidate) === plainName(name));

/** Whether the names differ by one letter at most, or `name` begins the other one. */
export function isTypoOf(name: string, candidate: string | undefined): boolean {
  return candidate !== undefined && distanceTo(name.toLowerCase(), candidate.toLowerCase()) <= 1;
}

/** The same without beginnings, which can be words of their own: `compression` for `compressionTime`. */
export const isMisspelling = (name: string, candidate: string | undefined): boolean =>
  isTypoOf(name, candidate) && name.length + 1 >= (candidate?.length ?? 0);

/**
 * Whether only the case differs, or two letters are swapped: `Torus`, `tours`. Short names and digits are excluded,
 * because `X` and `x`, or `beta12` and `beta21`, can be different variables.
 */
export function isCloseTypoOf(name: string, candidate: string): boolean {
  const [written, meant] = [name, candidate].map(plainName);
  if (written === meant) return written.length >= 3;
  return written.length >= 4 && isSwapOf(written, meant) && name.replace(/\D/g, '') === candidate.replace(/\D/g, '');
}

/** Edit distance, at most 1 for a correct prefix, and at most 2 for an abbreviation. */
function distanceTo(name: string, candidate: string): number {
  if (name.length >= 2 && candidate.startsWith(name)) return 1;
  if (isSwapOf(name, candidate)) return 1;
  const edits = distance(name, candidate);
  // One of up to four letters may be wrong, two of five: `size` is not `time`.
  const isNear = edits <= 1 || 2 * edits < name.length;
  return Math.min(
    isNear ? edits : Number.POSITIVE_INFINITY,
    isShortFor(name, candidate) ? 2 : Number.POSITIVE_INFINITY,
  );
}

/** `rign` for `ring` */
export function isSwapOf(name: string, candidate: string): boolean {
  const at = [...name].findIndex((letter, i) => letter !== candidate[i]);
  return at >= 0 && name.slice(0, at) + name.charAt(at + 1) + name[at] + name.slice(at + 2) === candidate;
}

/** `busbw` for `busBandwidth`, `learning_rate` for `lr`. */
function isShortFor(name: string, candidate: string): boolean {
  const initials = name.split('_').map((word) => word.charAt(0));
  if (initials.length > 1 && initials.join('') === candidate) return true;
  if (name.length < 4 || name.slice(0, 3) !== candidate.slice(0, 3)) return false;
  let at = 0;
  for (const letter of candidate) if (letter === name[at]) at++;
  return at === name.length;
}
