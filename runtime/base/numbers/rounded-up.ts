/** Rounds upper bounds for printing. */

/** To three significant digits, so that the printed number is still a bound. */
export function roundedUp(value: number): number {
  const nearest = Number(value.toPrecision(3));
  if (nearest >= value) return nearest;
  return Number((nearest + 10 ** (Math.floor(Math.log10(Math.abs(value))) - 2)).toPrecision(3));
}
