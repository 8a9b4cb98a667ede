/** Tells what the vectors of a PyTorch model cost, on its device or on the host. */
import type { Finding } from '../../api/issue.ts';
import { totalArrayLimit, USE_NODE } from '../../base/numbers/array-limits.ts';
import { memoryOfMachine } from '../../base/numbers/machine-memory.ts';
import { formatQuantity } from '../../base/units/format.ts';
import type { RunFacts } from './check-memory.ts';
import type { Placement } from './placement.ts';

/** B from which the estimate for a device is shown. */
const MIN_REPORTED = 1e9;
/** s that Node takes for each weight and worker in a step, measured with ResNet-18. */
const HOST_TIME_PER_WEIGHT = 2e-8;

export const USE_DEVICE = 'keep the vectors in PyTorch with `vectors: device`';

export const roughly = (value: number, unit = 'B'): string => formatQuantity(Number(value.toPrecision(3)), unit);

const hasLocalWeights = ({ optimizer: { talks } }: RunFacts): boolean => talks === 'neighbours' || talks === 'everyone';

/** Measured with 4 workers: 9 for Adam, and 28 for DiLoCo with Adam. */
const hostCopies = (facts: RunFacts): number => (hasLocalWeights(facts) ? 6 * facts.nWorkers + 4 : facts.nWorkers + 5);

/** Update rules count with two states, as Adam has. A body counts with all of its variables. */
function deviceCopies(facts: RunFacts): number {
  const { problem, optimizer, team, nWorkers } = facts;
  const ofMessages = team && !team.isPlain ? nWorkers + (team.keptVectors ?? 0) : 0;
  const ofBodies = (optimizer.memory?.(problem, nWorkers) ?? 0) / (Float64Array.BYTES_PER_ELEMENT * problem.dimension);
  const ofWeights = hasLocalWeights(facts) ? nWorkers + 6 : 3;
  const ofStates = hasLocalWeights(facts) ? 2 * nWorkers : 2;
  return Math.round(ofWeights + Math.max(ofStates, ofBodies) + ofMessages);
}

/** These estimates do not stop a run. */
export function checkPlacement({ isOnDevice, hostOnly }: Placement, facts: RunFacts): readonly Finding[] {
  const { dimension, memory = 0, device } = facts.problem;
  const used = isOnDevice ? device : undefined;
  const nCopies = used ? deviceCopies(facts) : hostCopies(facts);
  const bytesPerWeight = used?.bytesPerWeight ?? Float64Array.BYTES_PER_ELEMENT;
  const bytes = bytesPerWeight * nCopies * dimension + (used?.modelBytes ?? memory);
  const copies = `about ${nCopies} copies of ${dimension.toLocaleString('en')} weights`;
  const findings: Finding[] = [];
  if (hostOnly) {
    const seconds = Number((HOST_TIME_PER_WEIGHT * dimension * facts.nWorkers).toPrecision(1));
    findings.push({
      code: 'python/host-vectors',
      severity: 'warning',
      message:
        `${hostOnly} does not run on a device, so the vectors stay on the host: ` +
        `about ${roughly(bytes)} and ${roughly(seconds, 's')} per step there, without checkpoints`,
      hint: 'write it as a body, or accept this with `vectors: host`',
    });
  }
  if ((!used || used.name === 'cpu') && bytes > memoryOfMachine()) {
    findings.push({
      code: 'python/large',
      severity: 'warning',
      message: `a run probably needs ${roughly(bytes)} of memory, for ${copies}, and this machine has ${roughly(memoryOfMachine())}`,
      hint: 'use fewer workers, or train a smaller model and set the full message size with `gradient:`',
    });
  } else if (!used && bytes - memory > totalArrayLimit()) {
    findings.push({
      code: 'python/large',
      severity: 'warning',
      message: `a run probably needs ${roughly(bytes - memory)} for ${copies}, and desktop VS Code gives it at most ${roughly(totalArrayLimit())}`,
      hint: hostOnly ? USE_NODE : `${USE_DEVICE}; or ${USE_NODE}`,
    });
  } else if (used && bytes >= MIN_REPORTED) {
    const message = `a run probably needs ${roughly(bytes)} on \`${used.name}\`, for the model and ${copies}`;
    findings.push({ code: 'python/device-memory', severity: 'info', message });
  }
  return findings;
}
