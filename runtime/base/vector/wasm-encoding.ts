/** The parts of WebAssembly's binary format that generated functions need. */

/** The opcodes of SIMD instructions, which follow a prefix byte. Arithmetic is on two doubles. */
const SIMD_OPCODES = {
  load: 0,
  loadSplat: 10,
  store: 11,
  splat: 20,
  eq: 71,
  ne: 72,
  lt: 73,
  gt: 74,
  le: 75,
  ge: 76,
  and: 78,
  andNot: 79,
  or: 80,
  bitselect: 82,
  storeLane: 91,
  ceil: 116,
  floor: 117,
  abs: 236,
  neg: 237,
  sqrt: 239,
  add: 240,
  sub: 241,
  mul: 242,
  div: 243,
  min: 244,
  max: 245,
} as const;
const SIMD_PREFIX = 0xfd;

/** Every function starts with two integer counters, and vectors of zeros and of ones. Further locals are vectors. */
export const LOCALS = { row: 0, column: 1, zero: 2, one: 3, firstFree: 4 } as const;

/** Instructions in postfix order: bytes, names of SIMD instructions, and the constants `zero` and `one`. */
export type Code = number | keyof typeof SIMD_OPCODES | 'zero' | 'one' | readonly Code[];

/** Computes an operation from the code of its operands. It must have a parameter for each operand. */
export type SimdRule = (...operands: Code[]) => Code;

export const I32_ADD = 0x6a;
export const I32_MUL = 0x6c;
export const MEMORY_FILL: Code = [0xfc, 11, 0];

const I32 = 0x7f;
const V128 = 0x7b;
const FUNCTION_TYPE = 0x60;
const LOOP: Code = [0x03, 0x40];
const REPEAT_IF_BELOW: Code = [0x49, 0x0d, 0];
const END = 0x0b;
const I32_TO_F64 = 0xb7;
const HEADER: Code = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const SECTIONS = { type: 1, import: 2, function: 3, export: 7, code: 10 } as const;
const FUNCTION_KIND = 0;
const MEMORY_OF_ANY_SIZE: Code = [2, 0, 0];

/** LEB128 of a non-negative integer. It is valid as signed and as unsigned, because the last byte is below 64. */
const leb128 = (n: number): Code => (n < 64 ? n : [128 | (n & 127), leb128(n >>> 7)]);

export const integer = (n: number): Code => [0x41, leb128(n)];
export const getLocal = (index: number): Code => [0x20, leb128(index)];
export const setLocal = (index: number): Code => [0x21, leb128(index)];
export const callImport = (index: number): Code => [0x10, leb128(index)];
/** Follows a load or store, and adds a pointer to its address. */
export const memoryOffset = (pointer: number): Code => [3, leb128(pointer)];

/** Runs `body` while `counter` goes from 0 to below `end`. */
export function countedLoop(counter: number, step: number, end: number, body: Code): Code {
  const increment = [getLocal(counter), integer(step), I32_ADD, setLocal(counter)];
  return [integer(0), setLocal(counter), LOOP, body, increment, getLocal(counter), integer(end), REPEAT_IF_BELOW, END];
}

/**
 * A module that exports `body` as `run`. It imports `env.memory`, and the functions `calls.0`, `calls.1` and so on,
 * which take `arities[k]` integers and return nothing.
 */
export function encodeModule(body: Code, nLocals: number, arities: readonly number[]): Uint8Array {
  const types = [...arities, 0].map((arity) => [FUNCTION_TYPE, list(new Array(arity).fill(I32)), list([])]);
  const imports = arities.map((_, k) => [text('calls'), text(`${k}`), FUNCTION_KIND, leb128(k)]);
  const index = leb128(arities.length);
  const locals = list([
    [LOCALS.zero, I32],
    [leb128(nLocals - LOCALS.zero), V128],
  ]);
  const prologue: Code = [integer(1), I32_TO_F64, 'splat', setLocal(LOCALS.one)];
  return new Uint8Array(
    bytesOf([
      HEADER,
      section(SECTIONS.type, types),
      section(SECTIONS.import, [...imports, [text('env'), text('memory'), MEMORY_OF_ANY_SIZE]]),
      section(SECTIONS.function, [index]),
      section(SECTIONS.export, [[text('run'), FUNCTION_KIND, index]]),
      section(SECTIONS.code, [list(bytesOf([locals, prologue, body, END]))]),
    ]),
  );
}

const list = (items: readonly Code[]): Code => [leb128(items.length), items];
const text = (name: string): Code => list([...name].map((letter) => letter.charCodeAt(0)));
const section = (id: number, items: readonly Code[]): Code => [id, list(bytesOf(list(items)))];

function bytesOf(codes: Code, bytes: number[] = []): number[] {
  if (typeof codes === 'number') bytes.push(codes);
  else if (typeof codes === 'object') for (let k = 0; k < codes.length; k++) bytesOf(codes[k], bytes);
  else if (codes === 'zero' || codes === 'one') bytesOf(getLocal(LOCALS[codes]), bytes);
  else {
    const opcode = SIMD_OPCODES[codes];
    bytes.push(SIMD_PREFIX, opcode);
    // The second byte of LEB128.
    if (opcode >= 128) bytes.push(1);
  }
  return bytes;
}
