/** The memory that the kernels use for themselves, before the workspaces, in bytes. The kernels import this file. */

/** Terms of a sum of products that are added before the next ones, so that their factors stay in a fast cache. */
export const TERMS = 256;
/** Rows of a sparse matrix that are listed at once. */
export const LISTED_ROWS = 128;

/** Up to seven vectors for each term. Address 0 is not valid. */
export const PANEL = 64;
/** For each listed row, the end of its list. */
export const LIST_ENDS = PANEL + TERMS * 7 * 16;
/** For each term that is not 0, a number and an address. */
export const LISTS = LIST_ENDS + 4 * LISTED_ROWS;
/** A constant array of an arena. Unlike all before, it stays between calls. */
export const KEPT = LISTS + LISTED_ROWS * TERMS * 12;
export const KEPT_NUMBERS = 131_072;
/** The state of the generator of normal numbers, the drawn ones, and a table that stays between calls. */
export const NORMALS = KEPT + 8 * KEPT_NUMBERS;
export const NORMALS_AT_ONCE = 1024;
export const NORMAL_LAYERS = NORMALS + 64 + 8 * NORMALS_AT_ONCE;
export const RESERVED = NORMALS + 32_768;
