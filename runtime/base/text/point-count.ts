/** Counts results without the word "run", for places where that word means a stored run. */

/** `4 points with 3 seeds`. `maxSeeds` is for points whose numbers of seeds differ. */
export function describePointCount(nPoints: number, nSeeds: number, maxSeeds = nSeeds): string {
  const points = `${nPoints} ${nPoints === 1 ? 'point' : 'points'}`;
  if (maxSeeds <= 1) return points;
  const seeds = nSeeds === maxSeeds ? nSeeds : `${nSeeds} to ${maxSeeds}`;
  return `${points} with ${seeds} seeds`;
}
