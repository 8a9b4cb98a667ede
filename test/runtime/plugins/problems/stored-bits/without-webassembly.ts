/** Prints the digests in a process without WebAssembly. */
import assert from 'node:assert/strict';
import { memoryOfKernels } from '../../../../../runtime/base/vector/load-kernels.ts';
import { digestsOf } from './digests.ts';

Reflect.deleteProperty(globalThis, 'WebAssembly');
assert.equal(memoryOfKernels().kernels, undefined);
console.log(JSON.stringify([digestsOf('gradients'), digestsOf('metrics')]));
