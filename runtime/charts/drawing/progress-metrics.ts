/** The metrics that grow during a training, and can therefore be the x axis of its curves. */
import { CLOCKS, PAYLOAD_METRICS } from '../../api/training.ts';

export const PROGRESS_METRICS: readonly string[] = [
  ...CLOCKS,
  'epochs',
  'bytesSent',
  'aggregationFlops',
  ...PAYLOAD_METRICS.map(({ name }) => name),
];
