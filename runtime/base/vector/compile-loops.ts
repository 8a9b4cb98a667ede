/**
 * Compiles loops over matrices of fixed shapes, and the calls between them, to one WebAssembly function in the memory of
 * the kernels. Elements are visited row by row, so that sums have the same bits as in plain loops.
 */
import { createLruCache } from '../numbers/lru-cache.ts';
import { memoryOfKernels } from './load-kernels.ts';
import {
  type Code,
  callImport,
  countedLoop,
  encodeModule,
  getLocal,
  I32_ADD,
  I32_MUL,
  integer,
  LOCALS,
  MEMORY_FILL,
  memoryOffset,
  type SimdRule,
  setLocal,
} from './wasm-encoding.ts';

interface Shape {
  readonly rows: number;
  readonly columns: number;
}

/** A row-major matrix of doubles, at a pointer in bytes. */
export interface Operand extends Shape {
  readonly pointer: number;
}

export type SimdTerm = Operand | { readonly simd: SimdRule; readonly args: readonly SimdTerm[] };

/**
 * Assigns `term` to `out` for each element of `shape`. A single row or column is broadcast. For a reduction, `out` is
 * smaller than `shape`, and is also an operand of `term`.
 */
interface Loop {
  readonly out: Operand;
  readonly shape: Shape;
  readonly term: SimdTerm;
}

export type Statement =
  | Loop
  | { readonly zeros: Operand }
  /** Calls a kernel or a JavaScript function. An operand is passed as its pointer. */
  | { readonly call: (...args: number[]) => void; readonly args: readonly (Operand | number)[] };

declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { readonly exports: { readonly run: () => void } };
};

const MAX_CACHED_BYTES = 2 ** 18;
/** The runs of a sweep share their optimized code. */
const modules = createLruCache<{ readonly module: object; readonly size: number }>(
  MAX_CACHED_BYTES,
  ({ size }) => size,
);

/** @throws if WebAssembly cannot be compiled. */
export function compileLoops(statements: readonly Statement[]): () => void {
  const calls: unknown[] = [];
  const arities: number[] = [];
  let nLocals: number = LOCALS.firstFree;
  const body = statements.map((statement): Code => {
    if ('zeros' in statement) {
      const { pointer, rows, columns } = statement.zeros;
      return [integer(pointer), integer(0), integer(8 * rows * columns), MEMORY_FILL];
    }
    if ('call' in statement) {
      const args = statement.args.map((arg) => integer(typeof arg === 'number' ? arg : arg.pointer));
      arities.push(args.length);
      return [args, callImport(calls.push(statement.call) - 1)];
    }
    const loop = encodeLoop(statement);
    nLocals = Math.max(nLocals, loop.nLocals);
    return loop.code;
  });
  const bytes = encodeModule(body, nLocals, arities);
  const { module } = modules.get(bytes.join(), () => ({ module: new WebAssembly.Module(bytes), size: bytes.length }));
  return new WebAssembly.Instance(module, { calls, env: { memory: memoryOfKernels().wasmMemory } }).exports.run;
}

export function operandsOf(term: SimdTerm): readonly Operand[] {
  const parts = new Set([term]);
  for (const part of parts) if ('args' in part) for (const arg of part.args) parts.add(arg);
  return [...parts].filter((part) => 'pointer' in part);
}

/** Both counters advance by 8 per element or row. */
function encodeLoop({ out, shape, term }: Loop): { readonly code: Code; readonly nLocals: number } {
  const sizeOf = ({ rows, columns }: Shape): number => rows * columns;
  const operands = operandsOf(term);
  const isFlat = [out, ...operands].every((operand) => sizeOf(operand) === 1 || sizeOf(operand) === sizeOf(shape));
  const lengthOf = (operand: Shape): number => (isFlat ? sizeOf(operand) : operand.columns);
  const length = lengthOf(shape);
  const isReduction = lengthOf(out) === 1 && operands.includes(out);
  let nLocals: number = LOCALS.firstFree;

  function addressOf(operand: Operand): Code {
    const inRow = lengthOf(operand) === 1 ? integer(0) : getLocal(LOCALS.column);
    if (isFlat || operand.rows === 1) return inRow;
    return [inRow, getLocal(LOCALS.row), integer(operand.columns), I32_MUL, I32_ADD];
  }
  const load = (operand: Operand, width: Code): Code => [addressOf(operand), width, memoryOffset(operand.pointer)];
  const storePair = (value: Code): Code => [addressOf(out), value, 'store', memoryOffset(out.pointer)];
  const storeOne = (value: Code): Code => [addressOf(out), value, 'storeLane', memoryOffset(out.pointer), 0];

  const invariants = new Map<SimdTerm, number>();
  const beforeRow: Code[] = [];
  for (const operand of operands) {
    if (lengthOf(operand) > 1) continue;
    beforeRow.push(load(operand, 'loadSplat'), setLocal(nLocals));
    invariants.set(operand, nLocals++);
  }

  /** Leaves the value of `term` on the stack. Shared parts are computed once. */
  function evaluate(width: Code): Code {
    const locals = new Map(invariants);
    const lines: Code[] = [];
    function visit(part: SimdTerm): Code {
      if (!locals.has(part)) {
        const value = 'args' in part ? part.simd(...part.args.map(visit)) : load(part, width);
        lines.push(value, setLocal(nLocals));
        locals.set(part, nLocals++);
      }
      return getLocal(locals.get(part) as number);
    }
    return [lines, visit(term)];
  }

  const row: Code[] = [beforeRow];
  if (isReduction && length > 1) {
    const accumulator = invariants.get(out) as number;
    row.push(countedLoop(LOCALS.column, 8, 8 * length, [evaluate('loadSplat'), setLocal(accumulator)]));
    row.push(storeOne(getLocal(accumulator)));
  } else {
    if (length > 1) row.push(countedLoop(LOCALS.column, 16, 16 * (length >> 1), storePair(evaluate('load'))));
    if (length % 2 === 1) row.push(storeOne(evaluate('loadSplat')));
  }
  return { code: isFlat ? row : countedLoop(LOCALS.row, 8, 8 * shape.rows, row), nLocals };
}
