/** B of the messages of one call: one number for all of them, or one for each. */
export type Sizes = number | readonly number[];

export const sizeAt = (sizes: Sizes, index: number): number => (typeof sizes === 'number' ? sizes : sizes[index]);

export const areEqualSizes = (sizes: Sizes): boolean =>
  typeof sizes === 'number' || sizes.every((size) => size === sizes[0]);
