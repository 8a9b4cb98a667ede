/** A position in a drawing: neighbours are one unit apart, y points down. */

export type Point = readonly [x: number, y: number];

/** A circle on which neighbours are one unit apart, beginning at the top. */
export function circle(n: number, atLeast = 0): Point[] {
  const radius = n === 1 ? 0 : Math.max(atLeast, 0.5 / Math.sin(Math.PI / Math.max(n, 2)));
  return Array.from({ length: n }, (_, i) => {
    const angle = (2 * Math.PI * i) / n - Math.PI / 2;
    return [radius * Math.cos(angle), radius * Math.sin(angle)];
  });
}

export const row = (n: number): Point[] => Array.from({ length: n }, (_, i) => [i, 0]);

/** Two dimensions as a plane, three as a cube, more as a grid of cubes; the last dimension runs to the right. */
export function grid(dims: readonly number[]): Point[] {
  const sides = dims.filter((side) => side > 1);
  if (sides.length <= 2) return plane(sides[0] ?? 1, sides[1] ?? 1, sides.length === 1);
  const inner = sides.slice(-3);
  const cube = cubeOf(inner);
  if (sides.length === 3) return cube;
  const [left, top, right, bottom] = boundsOf(cube);
  return grid(sides.slice(0, -3)).flatMap(([x, y]) =>
    cube.map(([u, v]): Point => [x * (right - left + 2) + u, y * (bottom - top + 2) + v]),
  );
}

function plane(rows: number, columns: number, isRow: boolean): Point[] {
  const [height, width] = isRow ? [1, rows] : [rows, columns];
  return Array.from({ length: height * width }, (_, i) => [i % width, Math.floor(i / width)]);
}

/** Each layer is shifted, so that no point covers another. */
function cubeOf([layers, rows, columns]: readonly number[]): Point[] {
  const [right, up] = [0.66, 0.52];
  // Leaves room for the points of all layers.
  const gap = layers * right + 0.5;
  return Array.from({ length: layers }, (_, layer) =>
    plane(rows, columns, false).map(([x, y]): Point => [x * gap + layer * right, y * gap - layer * up]),
  ).flat();
}

/** Left, top, right and bottom. */
export function boundsOf(points: readonly Point[]): readonly [number, number, number, number] {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const [x, y] of points) {
    left = Math.min(left, x);
    right = Math.max(right, x);
    top = Math.min(top, y);
    bottom = Math.max(bottom, y);
  }
  return [left, top, right, bottom];
}
