/** Tells that a long run of a PyTorch model writes no checkpoints, because its vectors are on the host. */
import type { Finding } from '../../../runtime/api/issue.ts';
import { hostOnlyPart, type PlacedParts } from '../../../runtime/training/methods/placement.ts';
import { roughTime } from '../estimates/estimate-time.ts';

/** s: twice the default interval of checkpoints. */
const LONG_RUN = 600;

/** `estimateSeconds` is only called for a model that `vectors: auto` keeps on the host. */
export function checkCheckpoints(parts: PlacedParts, estimateSeconds: () => number | undefined): readonly Finding[] {
  const { descriptor, values } = parts.problem;
  const { device } = descriptor.facts(values);
  if (!device || device.isWanted || values.vectors === 'host') return [];
  const seconds = estimateSeconds();
  if (seconds === undefined || seconds < LONG_RUN) return [];
  const hostOnly = hostOnlyPart(parts);
  const remedy = `${hostOnly ? `write ${hostOnly} as a body and ` : ''}add \`vectors: device\` for checkpoints`;
  return [
    {
      code: 'python/no-checkpoints',
      severity: 'info',
      message: `a run may take ${roughTime(seconds)} on one core, and has no checkpoints, because its vectors are on the host`,
      hint: `${remedy}, or accept this with \`vectors: host\``,
    },
  ];
}
