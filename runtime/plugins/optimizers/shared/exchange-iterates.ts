/**
 * The average of a worker and its neighbours, if their messages are compressed, some workers are corrupted, or another
 * rule than the mean combines them.
 *
 * Compression with error feedback is CHOCO-SGD (Koloskova, Stich, Jaggi, ICML 2019): all neighbours keep a public copy
 * of an iterate and only receive its compressed changes. The rules for corrupted neighbours are those of BRIDGE (Fang,
 * Yang, Bajwa, IEEE TSIPN 2022).
 */
import { addScaled, assign, fillRandom, total } from '../../../api/device/formulas.ts';
import { isOnDevice, newVector, release } from '../../../api/device/vectors.ts';
import type { Messages, Setting, State } from '../../../api/method.ts';
import type { RandomStream } from '../../../api/random.ts';
import { type MixingValues, mixingOn, prefixState, rowViews } from '../../../training/index.ts';

export interface IterateExchange {
  readonly state: State;
  /** Writes the averages of the iterates `x` to `out`, both nWorkers x dimension. */
  average(x: Float64Array, out: Float64Array): void;
}

/**
 * `begin` are the first iterates. Without a `consensusStep`, workers go the share of the way to the average that
 * compression keeps of a message.
 */
export function exchangeIterates(
  messages: Messages,
  { nWorkers, problem, graph, stream }: Pick<Setting, 'nWorkers' | 'problem' | 'graph' | 'stream'>,
  values: MixingValues,
  begin: Float64Array,
): IterateExchange {
  const n = problem.dimension;
  const mixing = mixingOn(graph, { ...values, consensusStep: 0 });
  const { weights } = mixing;
  const { start, neighbours } = mixing.graph;
  const { compress, corrupt, errorFeedback, aggregatorOf } = messages;
  const nLiars = corrupt ? messages.nCorrupted : 0;
  /** What each worker sends, and the iterates as its neighbours know them. */
  const sent = newVector(nWorkers * n);
  const known = compress ? newVector(nWorkers * n) : sent;
  const copies = rowViews(n)(known);
  /** After the previous exchange. Corrupted workers send a wrong change since then. */
  const earlier = corrupt ? begin.slice() : newVector(0);
  const changes = newVector(earlier.length);
  const difference = newVector(n);
  const decoded = newVector(n);
  const sentRows = rowViews(n)(sent);
  const [iteratesOf, resultsOf] = [rowViews(n), rowViews(n)];
  const aggregators = Array.from({ length: aggregatorOf ? nWorkers : 0 }, (_, worker) =>
    aggregatorOf!(start[worker + 1] - start[worker] + 1),
  );
  const rows = aggregators.map((_, worker) => newVector((start[worker + 1] - start[worker] + 1) * n));
  const { stage, keptFraction } = messages;
  /** What compression keeps, and the stage of a changing compressor for which this was measured. */
  const [SCALE, SHARE, STAGE] = [0, 1, 2];
  const kept = new Float64Array([1, 1, 0]);
  const random = compress && errorFeedback ? stream('contraction') : undefined;
  if (compress && random) kept.set(keptBy(compress, n, random, keptFraction));

  function send(x: Float64Array): void {
    sent.set(x);
    if (corrupt) {
      addScaled(changes, earlier, -1, x);
      corrupt(changes);
      const end = nLiars * n;
      addScaled(sent.subarray(0, end), earlier.subarray(0, end), -1, changes.subarray(0, end));
    }
    if (!compress) return;
    if (stage && random && kept[STAGE] !== stage()) kept.set([...keptBy(compress, n, random, keptFraction), stage()]);
    for (const [worker, copy] of copies.entries()) {
      if (errorFeedback) addScaled(difference, sentRows[worker], -1, copy);
      else difference.set(sentRows[worker]);
      if (!errorFeedback) compress(worker, difference, copy);
      else {
        compress(worker, difference, decoded);
        addScaled(copy, copy, kept[SCALE], decoded);
      }
    }
  }

  /** Writes the weighted sum of the differences between the neighbours and `own` to `difference`. */
  function pull(worker: number, own: Float64Array): void {
    difference.fill(0);
    for (let k = start[worker]; k < start[worker + 1]; k++) {
      const [weight, other] = [weights[k], copies[neighbours[k]]];
      if (isOnDevice(own)) assign(difference)`${difference} + ${weight} * (${other} - ${own})`;
      else for (let i = 0; i < n; i++) difference[i] += weight * (other[i] - own[i]);
    }
  }
  /** The same with an aggregator instead of a sum. The difference of the worker to itself is one of its vectors. */
  function pullRobustly(worker: number, own: Float64Array): void {
    const all = rows[worker];
    all.fill(0, 0, n);
    for (let k = start[worker], at = n; k < start[worker + 1]; k++, at += n) {
      const other = copies[neighbours[k]];
      addScaled(all.subarray(at, at + n), other, -1, own);
    }
    aggregators[worker].combine(all, difference);
    messages.aggregations?.add(aggregators[worker], [worker]);
  }
  return {
    state: {
      ...(compress && { known }),
      ...(corrupt && { earlier }),
      ...(stage && { kept }),
      ...Object.assign({}, ...aggregators.map(({ state }, worker) => prefixState(`aggregator${worker}`, state))),
    },
    average(x, out) {
      send(x);
      const own = iteratesOf(x);
      const next = resultsOf(out);
      const share = values.consensusStep || kept[SHARE];
      for (let worker = 0; worker < nWorkers; worker++) {
        // Compressed neighbours are compared with the copy that they have of this worker, so that the mean of all
        // iterates stays the same.
        const from = compress && worker >= nLiars ? copies[worker] : own[worker];
        if (aggregatorOf) pullRobustly(worker, from);
        else pull(worker, from);
        addScaled(next[worker], own[worker], share, difference);
      }
      if (corrupt) earlier.set(out);
    },
  };
}

/** Number of random vectors that are compressed to measure what is kept. */
const TRIALS = 8;

/**
 * A sparsifier that selects large values keeps far more of a random vector than its density. Error feedback evens out
 * the magnitudes, however, so that only the density is safe: Top-10% keeps 0.44, and gossip diverges from about 0.25 on.
 */
const MAX_SHARE_PER_DENSITY = 1.6;

/**
 * The factor for compressed vectors that makes their error smallest, and the share of the squared length that is then
 * kept. The factor is 1 for compressors that omit numbers, and below 1 for unbiased ones, whose noise would add up in
 * the copies.
 */
function keptBy(
  compress: NonNullable<Messages['compress']>,
  dimension: number,
  random: RandomStream,
  keptFraction: number | undefined,
): readonly [scale: number, share: number] {
  const vector = newVector(dimension);
  const decoded = newVector(dimension);
  let [length, product, lengthDecoded] = [0, 0, 0];
  let nNonzero = 0;
  for (let trial = 0; trial < TRIALS; trial++) {
    fillRandom(vector, 'normal', random);
    compress(0, vector, decoded);
    if (isOnDevice(vector)) {
      length += total`square(${vector})`;
      product += total`${vector} * ${decoded}`;
      lengthDecoded += total`square(${decoded})`;
      nNonzero += total`abs(sign(${decoded}))`;
      continue;
    }
    for (let i = 0; i < dimension; i++) {
      length += vector[i] * vector[i];
      if (decoded[i] !== 0) nNonzero++;
      product += vector[i] * decoded[i];
      lengthDecoded += decoded[i] * decoded[i];
    }
  }
  release(vector);
  release(decoded);
  const share = Math.min(1, (product * product) / (length * lengthDecoded));
  const density = keptFraction ?? nNonzero / (TRIALS * dimension);
  return [Math.min(1, product / lengthDecoded), share > MAX_SHARE_PER_DENSITY * density ? density : share];
}
