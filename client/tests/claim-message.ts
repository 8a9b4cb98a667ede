/** The message of the Test Explorer for a failed claim: expected and measured value, and the worst point. */

import type { ClaimResult } from '../../runtime/api/report.ts';
import { measuredText } from '../../runtime/base/units/measured-text.ts';

export interface ClaimMessage {
  /**
   * A single line, which VS Code shows after the claim and cuts where the editor ends. The comment of the claim and the
   * measured value come first.
   */
  readonly text: string;
  readonly measured: string;
}

export function claimMessage(claim: ClaimResult): ClaimMessage {
  const { text, comment, measured, detail, failing } = claim;
  const found = measured === null ? `no value: ${detail}` : `${measuredText(claim)} ${detail}`.trim();
  const share = failing && failing.of > 1 ? ` It fails at ${failing.nPoints} of ${failing.of} points.` : '';
  const first = measured === null ? `No${found.slice(2)}` : `Measured ${found}`;
  const statement = comment ? `Failed: ${comment.replace(/[^.?!]$/, '$&.')} ` : '';
  return { text: `${statement}${first}; expected ${text}.${share}`, measured: found };
}
