/** Violations of the oracles that are correct or documented behavior, by their reason. */
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { onlyGossips } from './methods.ts';
import { followsClock, type Violation } from './oracles.ts';
import { has } from './outcomes.ts';

/** B, of one average of 10 MB on 8 ranks. Aggregators and compressors can need an all-gather, with 22-bit indices. */
function maxBytesOfAverage({ features }: Violation): number {
  const isGathered = features.some(({ text }) => /aggregator|compressor/.test(text));
  return 10e6 * (isGathered ? 8 * 7 * (1 + 22 / 32) : 2 * 7);
}

const uses = ({ features }: Violation, word: string): boolean =>
  features.some(({ text }) => text.split(/\W+/).includes(word));

/** A run that diverges has no loss, and ends early. */
const isOnlyLoss = ({ detail }: Violation): boolean => /^loss [^;]*($|undefined)/.test(detail);

/** The feature whose effect is missing. */
const ignored = ({ oracle, subject, features }: Violation) =>
  oracle === 'ignored' ? features.find(({ name }) => name === subject) : undefined;

function isStatedDifference(one: Violation): boolean {
  const differences = builtinCatalog.find('optimizer', one.subject.split('(')[0])?.writtenDifferences ?? [];
  return differences.some((stated) => stated.in === 'weights' && stated.settings?.some((name) => uses(one, name)));
}

export const EXCEPTIONS: Readonly<Record<string, (violation: Violation) => boolean>> = {
  'the reference page states that the text has other weights': (one) =>
    one.oracle === 'twins differ' && isOnlyLoss(one) && isStatedDifference(one),
  'the operations of a body are not counted, so a written aggregator and the selection of a written BGMD take no time':
    (one) =>
      one.oracle === 'twins differ' &&
      uses(one, 'aggregationSpeed') &&
      (has(one, 'median', 'middle') || /bgmd/i.test(one.method)) &&
      (one.detail.startsWith('elapsedTime') || followsClock(one)),
  'each call in a body draws its own initial factors for PowerSGD': (one) =>
    one.oracle === 'twins differ' &&
    isOnlyLoss(one) &&
    uses(one, 'powerSgd') &&
    !/writtenRule|writtenMeasured/.test(one.method),
  'senders that depend on the step or on the links are only counted in the run': (one) =>
    one.detail.startsWith('workers/too-few') && /Group|Deadline|gossip|dadam/i.test(one.method),
  'a gossip method leaves `using` unused, so that one sweep can have both kinds of methods': (one) =>
    ignored(one)?.place === 'algorithm' && onlyGossips(one.method),
  'asynchronous workers use the parameter server anyway': (one) =>
    ignored(one)?.name === 'server' && has(one, 'async', 'ssp'),
  'the method overlaps communication and computation, so the longer one hides the other': (one) =>
    /writtenFlow|writtenLate|delay: 1/.test(one.method) && /slower|changesTime/.test(`${ignored(one)?.effect}`),
  'a run of twelve meetings or arrivals can end before any of its workers fails': (one) =>
    ignored(one)?.name === 'fails' && (/adPsgd|writtenPair/.test(one.method) || has(one, 'async', 'ssp')),
  'the attackers or stragglers miss the first deadline by chance, and then all others because they must download the mean':
    (one) =>
      /attack|stragglers/.test(`${ignored(one)?.text}`) &&
      /Deadline/.test(one.method) &&
      (uses(one, 'computeTime') || uses(one, 'jitter')),
  'an upload of 10 ms misses the deadline of 5 ms at any latency': (one) =>
    ignored(one)?.name === 'latency' && /Deadline/.test(one.method) && has(one, 'server'),
  'two workers with wrong labels turn no majority vote in four rounds': (one) =>
    ignored(one)?.name === 'labelFlip' && /scaffold/i.test(one.method) && uses(one, 'majority'),
  'other times select other senders, or fewer': (one) => one.oracle === 'faster' && followsClock(one),
  '`until` charges a final average of the workers': (one) =>
    one.oracle === 'not neutral' &&
    one.subject === 'until' &&
    !one.detail.includes('loss') &&
    one.addedBytes! > 0 &&
    Math.round(one.addedBytes!) <= maxBytesOfAverage(one),
};
