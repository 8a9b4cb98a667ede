/** What the panel knows about an opened point of a collective or a training. */
import type { Explanation } from '../../../runtime/api/explanation.ts';
import type { PointDetails } from '../../../runtime/api/point-details.ts';
import type { Row } from '../table/row-of-point.ts';

export interface OpenedPoint {
  readonly axes: Row;
  /** Tells it from the point beside it; empty if it is alone. */
  name: string;
  /** The answers to its two requests, once they have arrived. Each can be a problem. */
  timeline?: PointDetails;
  explained?: PointDetails;
}

export const explanationOf = ({ explained }: OpenedPoint): Explanation | undefined =>
  explained?.kind === 'explanation' ? explained.explanation : undefined;
