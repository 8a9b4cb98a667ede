/** The smallest and the largest value, also of lists too long for `Math.min`. Without values, `[Infinity, -Infinity]`. */
export const extent = (values: readonly number[]): readonly [min: number, max: number] => [
  values.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY),
  values.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY),
];
