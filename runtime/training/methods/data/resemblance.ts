/**
 * Tests whether the parts of a data set resemble their whole, in their labels and in each feature.
 *
 * Each column is reduced to a few outcomes: a class, or whether a number is above the mean. The statistic `g` adds, for
 * each part, its size times the Kullback-Leibler divergence of its outcomes from those of the whole. For random parts,
 * `2 g` is about chi-squared with `d = (parts - 1) (outcomes - 1)` degrees of freedom. That is too optimistic for small
 * parts, so the test uses the Chernoff bound `exp(-g) (e g / d)^d`, with `d = parts (outcomes - 1)`.
 *
 * For example, ten parts of 80 samples that each have one of ten classes give `g = 800 log 10 = 1842`, and `d = 90`.
 */
import type { DatasetRows } from '../../../api/dataset.ts';

/** The probability with which random parts are reported, over all columns together. A run can have several such tests. */
const CHANCE = 0.002;
/** The share of the samples that would have to change their outcome. Below it, a real difference is too small to matter. */
const MIN_LABEL_DISTANCE = 0.1;
const MIN_FEATURE_DISTANCE = 0.2;
/** Single pixels or words say little, and would take long to test. */
const MAX_FEATURES = 200;

export interface Difference {
  /** The index of the feature; absent for the labels. */
  readonly feature?: number;
  /** The index of the part that differs most. */
  readonly part: number;
  /** The class whose share differs most; absent for a number, of which the share above the mean is counted. */
  readonly label?: number;
  readonly inPart: number;
  readonly inWhole: number;
}

/** The outcome of a row of a part. */
type Outcome = (group: DatasetRows, row: number) => number;

const sizeOf = ({ data, rows }: DatasetRows): number => rows?.length ?? data.nSamples;

/**
 * The labels if they differ clearly, or else the feature that differs most. Only the first `nJudged` groups must resemble
 * the whole, as the test samples must beside the much larger rest.
 */
export function clearDifference(groups: readonly DatasetRows[], nJudged = groups.length): Difference | undefined {
  const { nSamples, nFeatures, nClasses, labels, sparse } = groups[0].data;
  if (groups.length < 2 || groups.some((group) => sizeOf(group) === 0) || labels.length !== nSamples) return undefined;
  const nTested = sparse || nFeatures > MAX_FEATURES ? 0 : nFeatures;
  const labelOf: Outcome = ({ data }, row) => data.labels[row];
  const ofLabels =
    nClasses === null
      ? compare(groups, nJudged, 2, aboveMean(groups, labelOf))
      : compare(groups, nJudged, nClasses, labelOf);
  if (ofLabels.logChance < Math.log(CHANCE / 2) && ofLabels.distance >= MIN_LABEL_DISTANCE)
    return nClasses === null ? ofLabels.shareOf(1) : { ...ofLabels.shareOf(ofLabels.outcome), label: ofLabels.outcome };

  const [clearest] = Array.from({ length: nTested }, (_, feature) => {
    const featureOf: Outcome = ({ data }, row) => data.features[row * nFeatures + feature];
    return { feature, ...compare(groups, nJudged, 2, aboveMean(groups, featureOf)) };
  })
    .filter(({ logChance, distance }) => logChance < Math.log(CHANCE / 2 / nTested) && distance >= MIN_FEATURE_DISTANCE)
    .sort((a, b) => b.distance - a.distance);
  return clearest && { ...clearest.shareOf(1), feature: clearest.feature };
}

function forEachRow(group: DatasetRows, visit: (row: number) => void): void {
  const size = sizeOf(group);
  for (let k = 0; k < size; k++) visit(group.rows ? group.rows[k] : k);
}

function aboveMean(groups: readonly DatasetRows[], numberOf: Outcome): Outcome {
  let [sum, count] = [0, 0];
  for (const group of groups) {
    forEachRow(group, (row) => {
      sum += numberOf(group, row);
    });
    count += sizeOf(group);
  }
  const mean = sum / count;
  return (group, row) => (numberOf(group, row) > mean ? 1 : 0);
}

/**
 * `distance` is the total variation distance from the whole, as the mean over the judged parts. Parts with one outcome each
 * have the distance `1 - sum p^2`, which is 0.5 for two equal shares p, but only 0.15 for the indicator of a month. So that
 * rare outcomes count too, the distance is scaled up until such parts have at least 0.5.
 */
function compare(groups: readonly DatasetRows[], nJudged: number, nOutcomes: number, outcomeOf: Outcome) {
  const total = groups.reduce((sum, group) => sum + sizeOf(group), 0);
  const whole = new Float64Array(nOutcomes);
  const countsOf = (group: DatasetRows): Float64Array => {
    const counts = new Float64Array(nOutcomes);
    forEachRow(group, (row) => counts[outcomeOf(group, row)]++);
    return counts;
  };
  for (const group of groups) forEachRow(group, (row) => whole[outcomeOf(group, row)]++);

  let [g, distance] = [0, 0];
  let largest = { part: 0, outcome: 0, gap: 0 };
  for (const [part, group] of groups.entries()) {
    const size = sizeOf(group);
    for (const [outcome, count] of countsOf(group).entries()) {
      const [share, expected] = [count / size, whole[outcome] / total];
      if (count > 0) g += count * Math.log(share / expected);
      if (part >= nJudged) continue;
      distance += Math.abs(share - expected) / 2 / nJudged;
      if (share - expected > largest.gap) largest = { part, outcome, gap: share - expected };
    }
  }
  const d = groups.length * Math.max(1, whole.filter((count) => count > 0).length - 1);
  const { part, outcome } = largest;
  const ofPureParts = 1 - whole.reduce((sum, count) => sum + (count / total) ** 2, 0);
  return {
    logChance: g > d ? d * (1 + Math.log(g / d)) - g : 0,
    distance: distance > 0 ? distance / Math.min(1, 2 * ofPureParts) : 0,
    outcome,
    shareOf: (shown: number): Difference => ({
      part,
      inPart: countsOf(groups[part])[shown] / sizeOf(groups[part]),
      inWhole: whole[shown] / total,
    }),
  };
}
