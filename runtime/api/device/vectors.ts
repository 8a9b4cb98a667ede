/**
 * Handles to tensors on a device. A handle stands in for a `Float64Array` in the interfaces of methods, and has its
 * bulk methods. Any access to an element throws, so that a host loop cannot run on it unnoticed.
 */
import { currentDevice, requireDevice, type Storage } from './device.ts';

/** The vectors whose memory replaces a storage. */
const aliases = new WeakMap<Storage, Handle>();

class Handle {
  declare readonly storage: Storage;
  declare readonly offset: number;
  declare readonly length: number;

  constructor(storage: Storage, offset: number, length: number) {
    Object.defineProperties(this, {
      storage: { value: storage },
      offset: { value: offset },
      length: { value: length },
    });
  }

  subarray(from = 0, to = this.length): Handle {
    const clamp = (i: number): number => (i < 0 ? Math.max(0, this.length + i) : Math.min(i, this.length));
    return new Handle(this.storage, this.offset + clamp(from), Math.max(0, clamp(to) - clamp(from)));
  }

  set(source: ArrayLike<number> | Handle, at = 0): void {
    if (at + source.length > this.length) throw new RangeError('offset is out of bounds');
    const values = source instanceof Handle ? source : Float64Array.from(source);
    requireDevice().enqueue('copy', this.subarray(at, at + source.length), values);
  }

  fill(value: number, from?: number, to?: number): this {
    requireDevice().enqueue('fill', this.subarray(from, to), value);
    return this;
  }

  slice(from?: number, to?: number): Float64Array {
    const part = this.subarray(from, to);
    const copy = newVector(part.length);
    requireDevice().enqueue('copy', copy, part);
    return copy;
  }

  /** The two ranges must be equal or disjoint. */
  copyWithin(at: number, from: number, to?: number): this {
    this.set(this.subarray(from, to), at);
    return this;
  }

  toJSON(): unknown {
    const { storage, offset, length } = this;
    const alias = aliases.get(storage)?.subarray(offset, offset + length);
    return alias ? alias.toJSON() : { tensor: [storage.id, storage.length, offset, length] };
  }
}

function refuseElements(): never {
  throw new Error('this step reads the weights in Node, but they are on the device; write `vectors: host`');
}

const NO_ELEMENTS: ProxyHandler<object> = {
  get: (_, key) => (key in Float64Array.prototype || /^\d/.test(String(key)) ? refuseElements() : undefined),
  set: refuseElements,
};
Object.setPrototypeOf(Handle.prototype, new Proxy({}, NO_ELEMENTS));

const vectorOn = (storage: Storage): Float64Array => new Handle(storage, 0, storage.length) as unknown as Float64Array;

export const isOnDevice = (vector: unknown): boolean => vector instanceof Handle;

/** Zeros, on the device if the run has one. For weights and what is computed from them, not for counters. */
export function newVector(length: number): Float64Array {
  const device = currentDevice();
  return device ? vectorOn(device.allocate(length)) : new Float64Array(length);
}

/** Zeros, in the same place as `other`. */
export const vectorLike = (other: Float64Array, length: number): Float64Array =>
  isOnDevice(other) ? newVector(length) : new Float64Array(length);

/** A device vector with arbitrary content, which is only valid during `use`. */
export const withScratch = <T>(length: number, use: (scratch: Float64Array) => T): T =>
  requireDevice().borrow(length, (storage) => use(vectorOn(storage)));

/**
 * Frees the memory of a device vector whose content is no longer needed. The vector can be written again. Host vectors
 * and parts of longer vectors are not affected.
 */
export function release(vector: unknown): void {
  if (vector instanceof Handle && vector.length === vector.storage.length) {
    requireDevice().enqueue('free', vector.storage.id);
  }
}

/** From now on, a device vector that has not been written uses the memory of `target`. */
export function shareMemory(vector: unknown, target: unknown): void {
  if (vector instanceof Handle && target instanceof Handle) aliases.set(vector.storage, target);
}

const sums = new WeakSet<Float64Array>();

/** The same device vector, for `Problem.gradient` to add its result to instead of overwriting it. */
export function asSum(vector: Float64Array): Float64Array {
  const view = vector.subarray();
  sums.add(view);
  return view;
}

/** Whether `Problem.gradient` must add its result to this device vector instead of overwriting it. */
export const isSum = (vector: Float64Array): boolean => sums.has(vector);

/** Elements per request, which keeps its text far below the longest string. */
const MAX_READ = 2 ** 20;

/** A copy of a device vector; a host vector itself. */
export function toHost(vector: Float64Array): Float64Array {
  if (!isOnDevice(vector)) return vector;
  const values = new Float64Array(vector.length);
  for (let from = 0; from < values.length; from += MAX_READ) {
    values.set(
      requireDevice()
        .ask<unknown[]>('read', vector.subarray(from, from + MAX_READ))
        .map(Number),
      from,
    );
  }
  return values;
}

export const hostCopy = (vector: Float64Array): Float64Array => (isOnDevice(vector) ? toHost(vector) : vector.slice());
