// @ts-check
/** Recognizes rounding errors of 0 in a program, such as `cos(pi / 2)` and `0.1 + 0.2 - 0.3`. */
import { imbalanceOf, isWellScaled, WELL_SCALED, withoutBoundsAbove } from './scale.js';

/** @typedef {import('./scale.js').Program} Program */

const MAX_RESIDUE = 1e-14;
/** The factor by which residues must increase the imbalance of a program. Numbers in other units do not change it. */
const MIN_IMBALANCE = 30;

/** @param {number} value */
const cleaned = (value) => (Math.abs(value) < MAX_RESIDUE ? 0 : value);

/** @type {(program: Program) => Program} */
export const withoutResidues = ({ costs, constraints, integers }) => ({
  costs: costs.map(cleaned),
  constraints: constraints.map((one) => ({ ...one, values: one.values.map(cleaned), bound: cleaned(one.bound) })),
  integers,
});

/**
 * Whether tiny numbers stand among ordinary ones, and no choice of units explains them.
 * @param {Program} program
 */
export function hasResidues(program) {
  const relaxed = { ...withoutBoundsAbove(program, () => WELL_SCALED.max), integers: [] };
  const rest = withoutResidues(relaxed);
  return !isWellScaled(relaxed) && isWellScaled(rest) && imbalanceOf(relaxed) > MIN_IMBALANCE * imbalanceOf(rest);
}
