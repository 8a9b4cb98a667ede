/**
 * Solves random linear programs with a known optimum, which have residues, huge bounds or mixed units. The argument is
 * the folder of the installed plugin, because only that has the solver.
 */
import assert from 'node:assert/strict';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { pick, seededStream } from '../seeded.ts';

const N_PROGRAMS = 120;

const random = seededStream('linear programs');
const integers = (length: number): number[] => Array.from({ length }, () => random.integer(4));
const dot = (a: readonly number[], b: readonly number[]): number => a.reduce((sum, value, i) => sum + value * b[i], 0);

/** `x` and the multipliers `y` satisfy complementary slackness, so `x` is optimal. */
function randomProgram() {
  const x = integers(2 + random.integer(5)).with(0, 1);
  const y = integers(2 + random.integer(5)).with(0, 1);
  // A positive first row and column keep the optimum stable if a zero becomes a residue.
  const matrix = y.map((_, i) => integers(x.length).map((value, j) => (i === 0 || j === 0 ? value + 1 : value)));
  const bounds = matrix.map((row, i) => dot(row, x) + (y[i] === 0 ? 2 : 0));
  const columnAt = (j: number) => matrix.map((row) => row[j]);
  const costs = x.map((value, j) => (value === 0 ? 1 : 0) - dot(columnAt(j), y));
  return { matrix, bounds, costs, optimum: dot(costs, x) };
}

async function main(folder: string): Promise<void> {
  const { solve } = await import(pathToFileURL(path.resolve(folder, 'solve.js')).href);
  for (let count = 0; count < N_PROGRAMS; count++) {
    const { matrix, bounds, costs, optimum } = randomProgram();
    const hasUnits = count % 3 === 0;
    const zero = count % 3 === 1 ? Math.cos(Math.PI / 2) : 0;
    if (count % 2 === 0) {
      matrix.push(integers(costs.length));
      bounds.push(pick(random, [1e10, 1e18, 1e30]));
    }
    const randomUnit = (): number => (hasUnits ? 10 ** (random.integer(19) - 9) : 1);
    const units = costs.map(randomUnit);
    const constraints = matrix.map((row, i) => {
      const unit = randomUnit();
      const values = row.map((value, j) => (value || zero) * unit * units[j]);
      return { indices: [...row.keys()], values, bound: bounds[i] * unit, isEquation: false };
    });
    const program = { costs: costs.map((cost, j) => cost * units[j]), constraints, integers: [] };
    const [found, x]: [number, number[]] = solve(program);
    const message = `expected ${optimum}, found ${found} at ${x} for ${JSON.stringify(program)}`;
    assert.ok(Math.abs(found - optimum) < 1e-6 && Math.min(...x) >= 0, message);
    assert.ok(
      constraints.every(({ values, bound }) => dot(values, x) <= bound * (1 + 1e-8)),
      message,
    );
  }
}

void main(process.argv[2]);
