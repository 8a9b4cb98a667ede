/**
 * Equals `Math.exp(x)` to the last bit on x64, but can be compiled into a loop, which a call of that function
 * interrupts. Fast for x from -0.34 to 0, as for decay over short times.
 *
 * The approximation is that of exp in FDLIBM (Sun Microsystems, 1993), which JavaScript engines use.
 */
export function expNearZero(x: number): number {
  // Outside, the engine uses other formulas.
  if (!(x > -0.34 && x < -1e-8)) return Math.exp(x);
  const t = x * x;
  const series =
    0.16666666666666602 +
    t *
      (-0.0027777777777015593 +
        t * (0.00006613756321437934 + t * (-0.0000016533902205465252 + t * 4.1381367970572385e-8)));
  const c = x - t * series;
  return 1 - ((x * c) / (c - 2) - x);
}
