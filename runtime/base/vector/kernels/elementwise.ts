/** The kernel of runtime/base/vector/elementwise.ts in AssemblyScript. Pointers and strides are in bytes. */

// @ts-nocheck: AssemblyScript has types and functions that TypeScript does not know.

/** `code` is an index of `OPERATIONS`. It is a constant, so that each call compiles to one of the branches. */
@inline function apply(code: i32, a: v128, b: v128): v128 {
  if (code == 0) return f64x2.add(a, b);
  if (code == 1) return f64x2.sub(a, b);
  if (code == 2) return f64x2.mul(a, b);
  if (code == 3) return f64x2.div(a, b);
  if (code == 4) return f64x2.mul(a, a);
  if (code == 5) return f64x2.sqrt(a);
  if (code == 6) return f64x2.abs(a);
  if (code == 7) return f64x2.neg(a);
  if (code == 8) return f64x2.min(a, b);
  if (code == 9) return f64x2.max(a, b);
  const zero = f64x2.splat(0);
  return v128.andnot(f64x2.mul(a, b), v128.or(f64x2.eq(a, zero), f64x2.eq(b, zero)));
}

/** An instruction has six integers: its code, the result, and the pointer and stride of each operand. */
@inline function execute(code: i32, instruction: usize, n: i32): void {
  let out = <usize>load<u32>(instruction, 4);
  let a = <usize>load<u32>(instruction, 8);
  let b = <usize>load<u32>(instruction, 16);
  const strideOfA = <usize>load<u32>(instruction, 12);
  const strideOfB = <usize>load<u32>(instruction, 20);
  for (const end = out + 8 * n; out < end; out += 64, a += strideOfA, b += strideOfB) {
    v128.store(out, apply(code, v128.load(a, 0), v128.load(b, 0)), 0);
    v128.store(out, apply(code, v128.load(a, 16), v128.load(b, 16)), 16);
    v128.store(out, apply(code, v128.load(a, 32), v128.load(b, 32)), 32);
    v128.store(out, apply(code, v128.load(a, 48), v128.load(b, 48)), 48);
  }
}

export function elementwise(program: usize, nInstructions: i32, n: i32): void {
  for (const end = program + 24 * nInstructions; program < end; program += 24) {
    const code = load<i32>(program);
    if (code == 0) execute(0, program, n);
    else if (code == 1) execute(1, program, n);
    else if (code == 2) execute(2, program, n);
    else if (code == 3) execute(3, program, n);
    else if (code == 4) execute(4, program, n);
    else if (code == 5) execute(5, program, n);
    else if (code == 6) execute(6, program, n);
    else if (code == 7) execute(7, program, n);
    else if (code == 8) execute(8, program, n);
    else if (code == 9) execute(9, program, n);
    else execute(10, program, n);
  }
}
