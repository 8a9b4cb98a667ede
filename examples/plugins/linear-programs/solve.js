// @ts-check
/** Solves a program in several units, until an answer passes its verification against the unscaled program. */
import { hasResidues, withoutResidues } from './residues.js';
import { runHighs } from './run-highs.js';
import { imbalanceOf, isWellScaled, scalingsOf, withoutLooseBounds, withZeroBounds } from './scale.js';
import { costOf, costTerms, dualOf, isFeasible, provesOptimality, relativeSum } from './verify.js';

/** @typedef {import('./scale.js').Program} Program */
/** @typedef {[optimum: number, x: number[]]} Result */

/** Up to this value of a variable, its product with a residue is negligible. */
const MAX_ORDINARY_VALUE = 1e7;
/** A smaller relative sum can be a rounding error of 0. */
const ROUNDING = 1e-13;
const MAX_ORDINARY_IMBALANCE = 30;
const MAX_RELAXATIONS = 100;

/** @type {(program: Program) => number} Ordinary numbers get the solver's own tolerance. */
const toleranceOf = (program) => (isWellScaled(program) ? 1e-6 : 1e-9);

/** @type {(program: Program) => boolean} Whether some units bring all numbers close to 1. */
const hasOrdinaryUnits = (program) => imbalanceOf(program) <= MAX_ORDINARY_IMBALANCE;

/** @type {(program: Program) => Program} */
const withoutCosts = (program) => ({ ...program, costs: program.costs.map(() => 0) });

/**
 * @param {Program} given
 * @returns {Result}
 */
export function solve(given) {
  if (given.constraints.some(({ bound, isEquation }) => bound === -Infinity || (isEquation && bound === Infinity)))
    return [Infinity, []];
  const program = { ...given, constraints: given.constraints.filter(({ bound }) => bound < Infinity) };
  const result = solveWithoutResidues(program) ?? solveAsWritten(program);
  if (result) return result;
  throw new Error(
    'no answer of the solver passes its verification; set negligible numbers to 0, remove unused bounds, and give integers smaller coefficients',
  );
}

/** @type {(program: Program) => Result | undefined} */
function solveWithoutResidues(program) {
  const result = hasResidues(program) && solveAsWritten(withoutResidues(program));
  if (!result) return undefined;
  const [optimum, x] = result;
  // A loose bound can make a real coefficient look like a residue.
  if (!Number.isFinite(optimum)) return hasResidues(withZeroBounds(program)) ? result : undefined;
  return x.every((value) => value <= MAX_ORDINARY_VALUE) ? result : undefined;
}

/** @type {(program: Program) => Result | undefined} */
function solveAsWritten(program) {
  if (program.integers.length > 0) return solveWithIntegers(program);
  const x = findOptimum(program);
  if (x) return [costOf(program, x), x];
  if (isProvedInfeasible(program)) return [Infinity, []];
  return hasRay(program) && findOptimum(withoutCosts(program)) ? [-Infinity, []] : undefined;
}

/**
 * The answers for each choice of units, with only their feasible solutions. An answer is complete if the solver has
 * seen all constraints.
 * @param {Program} program
 */
function* answersTo(program) {
  const tolerance = toleranceOf(program);
  const isAlwaysStrict = program.integers.length > 0 && !(isWellScaled(program) && hasOrdinaryUnits(program));
  for (const scaling of scalingsOf(program)) {
    const isComplete = scaling.scaled.constraints.every(
      ({ values }, i) => values.length === program.constraints[i].values.length,
    );
    for (const isStrict of isAlwaysStrict ? [true] : [false, true]) {
      const answer = runHighs(scaling, isStrict);
      const solutions = answer.solutions.filter((x) => isFeasible(program, x, tolerance));
      yield { ...answer, solutions, isComplete };
      if (answer.status === 'noOptimum' && isWellScaled(program)) return;
    }
  }
}

/** @type {(program: Program) => number[] | undefined} For a program without integers. */
function findOptimum(program) {
  const tolerance = toleranceOf(program);
  for (const { solutions, multipliers } of answersTo(program)) {
    const optimal = solutions.find((x) => multipliers.some((y) => provesOptimality(program, x, y, tolerance)));
    if (optimal) return optimal;
  }
  return undefined;
}

/** @type {(program: Program) => boolean} By Farkas' lemma, for a part of the constraints or for all. */
const isProvedInfeasible = (program) =>
  [...new Set([withoutLooseBounds(program), program])].some((one) => hasRay(dualOf(one)));

/**
 * Whether the cost falls in a direction that no constraint limits.
 * @param {Program} program
 */
function hasRay(program) {
  const { costs, constraints } = withZeroBounds(program);
  if (costs.every((cost) => cost >= 0)) return false;
  const descent = { indices: [...costs.keys()], values: [...costs], bound: -1, isEquation: false };
  for (const { solutions } of answersTo(withoutCosts({ costs, constraints: [...constraints, descent], integers: [] })))
    if (solutions.some((ray) => relativeSum(costTerms(program, ray)) < -ROUNDING)) return true;
  return false;
}

/**
 * Integer programs have no short proof of optimality, so the solver is trusted if some units make all numbers
 * ordinary. Otherwise the best feasible solution of all units is the start of a short search.
 * @type {(program: Program) => Result | undefined}
 */
function solveWithIntegers(program) {
  if (hasRay(program)) {
    const feasible = solveWithIntegers(withoutCosts(program));
    return feasible && [feasible[0] === Infinity ? Infinity : -Infinity, []];
  }
  /** @type {Result} */
  let best = [Infinity, []];
  let seemsFeasible = false;
  let seemsInfeasible = false;
  const isOrdinary = hasOrdinaryUnits(program);
  for (const { status, solutions, isComplete } of answersTo(program)) {
    const [x] = solutions;
    if (x && costOf(program, x) < best[0]) best = [costOf(program, x), x];
    if (!isComplete) continue;
    seemsFeasible ||= status === 'optimal';
    seemsInfeasible ||= status === 'noOptimum';
    if (isOrdinary && (x || (seemsInfeasible && !seemsFeasible))) return best;
  }
  const { result, isProved } = branchAndBound(program, best);
  return isProved || result[0] < Infinity || (seemsInfeasible && !seemsFeasible) ? result : undefined;
}

/**
 * Improves on `known` with verified relaxations. HiGHS can call a program with `x <= 1e11 y` infeasible, because it
 * takes a tiny `y` for 0.
 * @type {(program: Program, known: Result) => { result: Result, isProved: boolean }}
 */
function branchAndBound(program, known) {
  const tolerance = toleranceOf(program);
  const pending = [program.constraints];
  let best = known;
  for (let count = 0; count < MAX_RELAXATIONS; count++) {
    const constraints = pending.pop();
    if (!constraints) return { result: best, isProved: true };
    const relaxation = solveAsWritten({ ...program, constraints, integers: [] });
    if (!relaxation || relaxation[0] === -Infinity) break;
    const [lowerBound, x] = relaxation;
    if (lowerBound === Infinity) continue;
    const rounded = [...x];
    for (const i of program.integers) rounded[i] = Math.round(x[i]);
    if (costOf(program, rounded) < best[0] && isFeasible(program, rounded, tolerance))
      best = [costOf(program, rounded), rounded];
    if (best[0] <= lowerBound + tolerance * Math.abs(lowerBound)) continue;
    /** @param {number} i */
    const errorOf = (i) => Math.abs(relativeSum([x[i], -rounded[i]]));
    const index = program.integers.reduce((a, b) => (errorOf(b) > errorOf(a) ? b : a));
    for (const sign of [1, -1]) {
      const branch = { indices: [index], values: [sign], bound: Math.floor(sign * x[index]), isEquation: false };
      pending.push([...constraints, branch]);
    }
  }
  return { result: best, isProved: false };
}
