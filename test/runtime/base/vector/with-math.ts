/** Imitates engines whose `Math.exp` and `Math.tanh` differ from the kernels. */

/** Runs with both functions replaced. `change` gets the original result and the argument. */
export function withMath<T>(change: (y: number, x: number) => number, run: () => T): T {
  const { exp, tanh } = Math;
  Math.exp = (x) => change(exp(x), x);
  Math.tanh = (x) => change(tanh(x), x);
  try {
    return run();
  } finally {
    Object.assign(Math, { exp, tanh });
  }
}
