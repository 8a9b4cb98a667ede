/** Counts the verdicts of claims in words: `5 of 5 claims hold`. */
import type { ClaimResult } from '../../api/report.ts';
import { counted } from '../answers/words.ts';

/** A claim is undecided if the run ended before its last point. `isOld` if the file has changed since the run. */
export function claimCount(claims: readonly ClaimResult[], isOld = false): string {
  const n = (verdict: ClaimResult['passed']): number => claims.filter(({ passed }) => passed === verdict).length;
  const all = counted(claims.length, 'claim');
  if (n(null) === claims.length) return `${all} undecided`;
  const held = `${n(true)} of ${all} ${isOld ? 'held before the change' : claims.length === 1 ? 'holds' : 'hold'}`;
  return n(null) > 0 ? `${held}, ${n(null)} undecided` : held;
}
